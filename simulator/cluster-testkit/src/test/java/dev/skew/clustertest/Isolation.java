package dev.skew.clustertest;

import dev.skew.system.pekko.rewrite.NodeCode;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Restores the team's code after a class, because the tests of other modules share this JVM. */
final class Isolation implements BeforeAllCallback, AfterAllCallback {

  @Override
  public void beforeAll(ExtensionContext context) {
    store(context).put(NodeCode.class, NodeCode.ofTeam());
  }

  @Override
  public void afterAll(ExtensionContext context) {
    NodeCode.useForTeam(store(context).get(NodeCode.class, NodeCode.class));
  }

  private static ExtensionContext.Store store(ExtensionContext context) {
    return context.getStore(ExtensionContext.Namespace.create(Isolation.class));
  }
}

package dev.skew.system.pekko;

import dev.skew.system.pekko.rewrite.NodeClassPath;
import dev.skew.system.pekko.rewrite.NodeCode;

/** Offers the class path of the tests to simulated nodes, as that of a team. */
public final class TestCode {

  private TestCode() {}

  public static synchronized NodeCode install() {
    if (!NodeCode.ofTeam().hasClass("example.nodes.JdkCalls")) {
      NodeCode.useForTeam(NodeCode.on(NodeClassPath.parse(System.getProperty("java.class.path"))));
    }
    return NodeCode.ofTeam();
  }
}

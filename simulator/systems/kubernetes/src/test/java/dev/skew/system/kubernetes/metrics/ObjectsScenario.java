package dev.skew.system.kubernetes.metrics;

import dev.skew.rehearse.monitor.ScrapedScenario;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;

/** A cluster with one object of each kind. Objects, and then top-level keys, can be appended. */
final class ObjectsScenario {
  static final String TEXT = read();

  private ObjectsScenario() {}

  private static String read() {
    try {
      return Files.readString(Checkout.testResource("kubernetes-objects.yaml"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static ScrapedScenario run(String more) {
    return ScrapedScenario.of(TEXT + more);
  }
}

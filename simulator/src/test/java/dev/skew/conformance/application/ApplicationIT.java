package dev.skew.conformance.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Checkout;
import dev.skew.testkit.Soak;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares Skew with the recorded results of the real applications. {@code -Dpredict=true} instead
 * writes the first predictions of the faults that have none.
 */
class ApplicationIT {

  private static final String STACKS = "dev.skew.conformance.application.Stack#selected";
  private static final String QUICK = "db-stopped|payments-slow|orders-killed|consumer-stopped";

  @ParameterizedTest
  @MethodSource(STACKS)
  void skewPredictsTheRecordedAlerts(Stack stack) throws Exception {
    Map<String, Outcome> first = Outcome.read(stack.firstPredictions());
    if (Boolean.getBoolean("predict")) {
      List<Fault> faults =
          Fault.selected(stack, "").stream()
              .filter(each -> !first.containsKey(each.name()))
              .toList();
      Outcome.merge(stack.firstPredictions(), Prediction.of(stack, faults));
      return;
    }

    stack.assumeRecorded();
    Map<String, Outcome> recorded = Outcome.read(stack.recorded());
    Map<String, Outcome> current =
        Prediction.of(stack, Fault.selected(stack, Soak.ENABLED ? "" : QUICK));
    Comparison comparison = Comparison.of(recorded, current);
    Files.writeString(
        Files.createDirectories(Stack.LOGS.resolve(stack.toString())).resolve("scores.txt"),
        "current: " + comparison + "\nfirst: " + Comparison.of(recorded, first));

    assertThat(recorded.keySet()).containsAll(current.keySet());
    comparison.assertWithinBounds();
    String row = "| `%s` | %s | ".formatted(stack, Comparison.of(recorded, first).score());
    boolean isComplete = current.keySet().equals(recorded.keySet());
    assertThat(Files.readString(Checkout.path("docs/fidelity.md")))
        .contains(isComplete ? row + comparison.score() + " |" : row);
  }

  @ParameterizedTest
  @MethodSource(STACKS)
  void everyFaultGivesAValidScenario(Stack stack) throws Exception {
    for (Fault fault : Fault.all(stack)) {
      assertThat(Prediction.scenario(stack, fault).timeline()).hasSameSizeAs(fault.timeline());
    }
  }
}

package dev.skew.rehearse.incident.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Measures the detectors on random incidents. {@code -Dfirst=SEED} selects other incidents. */
class DetectionAccuracyIT {
  private static final int FIRST = Integer.getInteger("first", 0);

  @ParameterizedTest
  @ValueSource(ints = {2, 4, 9, 12, 15})
  void findsTheKindNodeAndStart(int seed) {
    assertThat(miss(seed)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 7, 14})
  void findsNothingInAHealthyRun(int seed) {
    String dump = SimulatedIncident.export(SimulatedIncident.of(seed).cluster(), seed);

    assertThat(SimulatedIncident.analyze(dump).findings()).isEmpty();
  }

  @Test
  @Tag("soak")
  void findsAtLeast18Of20Incidents() {
    List<String> misses =
        IntStream.range(FIRST, FIRST + 20)
            .mapToObj(DetectionAccuracyIT::miss)
            .flatMap(Optional::stream)
            .toList();

    misses.forEach(System.out::println);
    System.out.println("found " + (20 - misses.size()) + " of 20");
    assertThat(misses).hasSizeLessThanOrEqualTo(2);
  }

  @Test
  @Tag("soak")
  void findsNothingIn10HealthyRuns() {
    IntStream.range(0, 10).forEach(i -> findsNothingInAHealthyRun(FIRST + 2 * i + 1));
  }

  private static Optional<String> miss(int seed) {
    SimulatedIncident incident = SimulatedIncident.of(seed);
    List<Finding> findings =
        SimulatedIncident.analyze(SimulatedIncident.export(incident.yaml(), seed)).findings();
    return incident.isFoundIn(findings)
        ? Optional.empty()
        : Optional.of(
            "seed "
                + seed
                + ": "
                + SimulatedIncident.describe(findings)
                + " in\n"
                + incident.yaml());
  }
}

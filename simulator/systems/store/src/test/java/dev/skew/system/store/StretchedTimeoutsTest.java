package dev.skew.system.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.TestScenarios;
import org.junit.jupiter.api.Test;

class StretchedTimeoutsTest {

  /** The four factors take the timeouts beyond the range of a {@code long}. */
  private static final String SCENARIO =
      """
      name: stretched-timeouts
      duration: 12s
      topology: { nodes: [{ role: store, count: 3 }, { role: client }] }
      workloads:
        - { name: writes, target: store, start: 3s, stop: 4s, open: { rate: 20/s }, mix: { write: 1 }, requests: { timeout: 30s } }
      timeline:
        - { at: 1s, every: 100ms, until: 1s350ms, for: 10s, fault: chaos store timeout --factor 1000 }
        - { at: 2s900ms, for: 4s, fault: "chaos node pause --nodes store-1,store-2" }
      """;

  @Test
  void coordinatorsOutwaitAPauseUnderOverlappingFactors() {
    Report report = TestScenarios.simulate(SCENARIO);

    assertThat(TestScenarios.measured(report, "operations-failed")).isZero();
    assertThat(TestScenarios.measured(report, "write-p50")).isGreaterThan(2);
  }
}

package dev.skew.system.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.TestScenarios;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Strict mode keeps every acknowledged commit, but is not linearizable. Patroni's page "Replication
 * modes" notes that a commit whose wait is canceled becomes visible, and can then be lost.
 */
class StrictModeIT {

  private static final String SCENARIO =
      """
      name: strict
      duration: 70s
      topology: { nodes: [{ role: postgres, count: 3 }, { role: etcd }] }
      postgres: { patroni: { synchronousMode: strict } }
      workloads:
        - { name: orders, target: postgres, route: leader, open: { rate: 20/s, sessions: 20 }, keys: { count: 20 }, mix: { one: 1, write: 1 } }
      timeline: [{ at: 20s, fault: chaos %s --nodes postgres-0 }]
      expect:
        - { invariant: linearizability, workload: orders, verdict: %s }
        - { measure: commits-lost, comparator: equal, value: 0 }
        - { measure: promotions, comparator: equal, value: 1 }
      """;

  @ParameterizedTest
  @CsvSource({"node crash, holds", "network partition, violated"})
  void aPrimaryThatIsCutOffShowsCommitsThatAreThenLost(String fault, String verdict) {
    Report report = TestScenarios.simulate(SCENARIO.formatted(fault, verdict));

    assertThat(report.expectations()).hasSize(3).allMatch(Report.ExpectationResult::met);
  }
}

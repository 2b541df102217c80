package dev.skew.system.store;

import static dev.skew.rehearse.simulation.TestScenarios.at;
import static dev.skew.rehearse.simulation.TestScenarios.measured;
import static dev.skew.rehearse.simulation.TestScenarios.simulate;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Report;
import org.junit.jupiter.api.Test;

/** Keyspaces with hybrid logical clocks, during and after a large clock error. */
class HybridTimeTest {

  private static final String STORES =
      """
      name: stores
      duration: 60s
      topology:
        nodes:
          - { role: store, count: 6 }
          - { role: client, count: 3 }
      store:
        keyspaces:
          - { name: stock, versioning: hlc, replicas: 3, writeQuorum: 2, readQuorum: 2 }
      workloads:
        - name: early
          target: store
          open: { rate: 20/s, sessions: 12 }
          keys: { keyspace: stock, count: 4 }
          mix: { write: 100 }
          route: store-0
          start: 3s
          stop: 9s
        - name: late
          target: store
          open: { rate: 20/s, sessions: 12 }
          keys: { keyspace: stock, count: 4 }
          mix: { write: 100 }
          start: 20s
          stop: 50s
      """;

  /**
   * An isolated node stores hints dated an hour ahead, and delivers them after its clock is
   * corrected.
   */
  @Test
  void hintFromTheFutureIsOverwrittenImmediately() {
    Report report =
        simulate(
            STORES,
            at(1, "chaos time jump --by +1h --nodes store-0"),
            at(2, "chaos network partition --nodes store-0"),
            at(11, "chaos time jump --by -1h --nodes store-0"),
            at(11, "chaos node restart --down 1s --nodes store-0"),
            at(12, "chaos network heal"));

    assertThat(measured(report, "acknowledged-writes-lost")).isZero();
    assertThat(measured(report, "conflicts")).isLessThan(1_000);
    assertThat(measured(report, "operations-unknown")).isLessThan(200);
  }

  /** The slow replica receives each write long after the next one has started. */
  @Test
  void fastClockLosesNoWritesWithASlowReplica() {
    Report report =
        simulate(
            """
            name: slow-replica
            duration: 20s
            topology:
              nodes:
                - { role: store, count: 3 }
                - { role: client, count: 3 }
            store:
              keyspaces:
                - { name: stock, versioning: hlc, replicas: 3, writeQuorum: 2, readQuorum: 2 }
            workloads:
              - name: stock
                target: store
                open: { rate: 400/s, sessions: 12 }
                keys: { keyspace: stock, count: 300 }
                mix: { write: 100 }
                stop: 12s
            """,
            at(3, "chaos time jump --by +10s --nodes store-0"),
            at(
                4,
                "chaos network delay --latency 300ms --direction inbound"
                    + " --nodes store-2 --peers store-0,store-1"));

    assertThat(measured(report, "acknowledged-writes-lost")).isZero();
    assertThat(measured(report, "conflicts")).isZero();
  }
}

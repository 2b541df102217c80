package dev.skew.system.store;

import static dev.skew.rehearse.simulation.Plays.at;
import static dev.skew.rehearse.simulation.Plays.measured;
import static dev.skew.rehearse.simulation.Plays.play;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Report;
import org.junit.jupiter.api.Test;

/** Keyspaces under hybrid time while a clock is mad, and after somebody has set it right. */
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

  /** A node alone keeps hints from an hour ahead, and hands them over when its clock is right. */
  @Test
  void aHintFromTheFutureIsWrittenOverAtOnce() {
    Report report =
        play(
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

  /** The others hear of each write long after the next one has begun. */
  @Test
  void aClockAheadLosesNothingWhereAReplicaIsSlow() {
    Report report =
        play(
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

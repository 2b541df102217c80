package dev.skew.system.postgres.patroni;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.system.postgres.PostgresRun;
import org.junit.jupiter.api.Test;

/**
 * The HA loop in maintenance mode, in synchronous mode, after a partition and without data. The
 * comments name the parts of Patroni 3.0.2 that define the results.
 */
class HaCycleTest {

  // docs/pause.rst
  @Test
  void aPausedPrimaryIsNeitherDemotedNorResetWithoutEtcd() {
    try (PostgresRun run = PostgresRun.withPatroni("patroni: { watchdog: true }")) {
      run.chaos("patroni edit-config --set pause=true")
          .chaos("node crash --nodes majority --role etcd");

      assertThat(run.resultsWithin(40)).containsExactly("read ok", "write ok");
      assertThat(run.log(0)).contains("PAUSE: DCS is not accessible");
    }
  }

  // docs/pause.rst
  @Test
  void anUnknownSlotIsDroppedOnlyAfterThePause() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      run.chaos("patroni edit-config --set pause=true").chaos("postgres create-slot --name backup");
      assertThat(run.advance(12).server(0).data().slot("backup")).isPresent();

      assertThat(run.chaos("patroni edit-config --set pause=").server(0).data().slot("backup"))
          .isEmpty();
    }
  }

  // ha.py, follow
  @Test
  void aSecondPrimaryIsDemotedOnlyAfterThePause() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      run.chaos("patroni edit-config --set pause=true")
          .chaos("postgres promote --nodes postgres-1");
      assertThat(run.advance(12).primaries()).containsExactly(0, 1);
      assertThat(run.log(1)).contains("PAUSE: continue to run as primary without lock");

      assertThat(run.chaos("patroni edit-config --set pause=").advance(12).primaries())
          .containsExactly(0);
    }
  }

  // ha.py, _run_cycle
  @Test
  void aMemberWithoutDataIsClonedOnlyAfterThePause() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      run.chaos("unit stop --nodes postgres-2")
          .chaos("patroni edit-config --set pause=true")
          .advance(2);
      run.chaos("patroni wipe --nodes postgres-2")
          .chaos("unit start --nodes postgres-2")
          .advance(12);
      assertThat(run.log(2)).contains("PAUSE: running with empty data directory");
      assertThat(run.host(2).postgres()).isEmpty();

      assertThat(run.chaos("patroni edit-config --set pause=").advance(20).problems()).isEmpty();
    }
  }

  // ha.py, _run_cycle
  @Test
  void aLeaderThatReturnsWithoutDataReleasesItsKey() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      run.chaos("node crash --kind kill --nodes postgres-0 --duration 3s")
          .chaos("patroni wipe --nodes postgres-0")
          .advance(15);

      assertThat(run.log(0))
          .contains("released leader key voluntarily as data dir empty and currently leader");
      assertThat(run.primaries()).hasSize(1).doesNotContain(0);
    }
  }

  // ha.py, process_sync_replication
  @Test
  void theSyncKeyAndTheServerFollowTheNodeCountAndTheMode() {
    try (PostgresRun run =
        PostgresRun.withPatroni("patroni: { synchronousMode: on, synchronousNodeCount: 2 }")) {
      assertThat(run.keys().syncStandbys()).containsExactly("postgres-1", "postgres-2");
      assertThat(run.chaos("node disk --fault stall --nodes postgres-2").resultsWithin(4))
          .doesNotContain("write ok");

      run.chaos("patroni edit-config --set synchronous_mode=false").advance(2);
      assertThat(run.keys().syncStandbys()).isEmpty();
      assertThat(run.resultsWithin(3)).contains("write ok");
    }
  }

  // postgresql/sync.py, current_state
  @Test
  void aStandbyEntersTheSyncKeyOnlyAfterItHasCaughtUp() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      run.chaos("node disk --fault stall --nodes postgres-1,postgres-2 --duration 10s").advance(2);
      assertThat(
              run.chaos("patroni edit-config --set synchronous_mode=true")
                  .advance(5)
                  .keys()
                  .syncStandbys())
          .isEmpty();

      assertThat(run.advance(15).keys().syncStandbys()).hasSize(1);
    }
  }

  // ha.py, _is_healthiest_node
  @Test
  void aSynchronousStandbyWinsAlthoughTheFormerLeaderIsAhead() {
    try (PostgresRun run =
        PostgresRun.withPatroni(
            "patroni: { synchronousMode: on, ttl: 40s }, parameters: { wal_sender_timeout: 5s }")) {
      String standby = run.keys().syncStandbys().get(0);
      run.chaos("network partition --nodes postgres-0 --peers role:etcd");
      run.chaos("node disk --fault stall --nodes " + standby).advance(45);

      assertThat(run.log(standby.equals("postgres-1") ? 1 : 2))
          .contains("Wal position of postgres-0 is ahead of my wal position");
      assertThat(run.keys().leader()).contains(standby);
    }
  }

  // dcs/etcd3.py, range and _update_leader; ha.py, process_healthy_cluster
  @Test
  void aLeaderThatWasCutOffWithAnEtcdMemberOverwritesTheKey() {
    try (PostgresRun run = PostgresRun.withPatroni("patroni: { checksOwner: false }")) {
      run.chaos("network partition --nodes postgres-0,etcd-0 --duration 60s").advance(55);
      assertThat(run.primaries()).hasSize(1).doesNotContain(0);

      assertThat(run.advance(20).primaries()).containsExactly(0);
      assertThat(run.log(0)).contains("promoted self to leader because I had the session lock");
    }
  }

  // dcs/etcd3.py of 3.0.3, _update_leader
  @Test
  void aLeaderThatChecksTheOwnerLeavesTheKeyToItsSuccessor() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      run.chaos("network partition --nodes postgres-0,etcd-0 --duration 60s").advance(75);

      assertThat(run.primaries()).hasSize(1).doesNotContain(0);
      assertThat(run.log(0)).contains("not promoting because failed to update leader lock in DCS");
    }
  }

  @Test
  void aFrozenLeaderThatChecksTheOwnerDemotesItself() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      run.chaos("postgres freeze-patroni --nodes postgres-0 --duration 60s").advance(100);

      assertThat(run.primaries()).hasSize(1).doesNotContain(0);
      assertThat(run.log(0))
          .contains("demoted self because failed to update leader lock in DCS")
          .anyMatch(line -> line.contains("a secondary, and following a leader"));
    }
  }

  // api.py, do_POST_failsafe; ha.py, check_failsafe_topology
  @Test
  void failsafeModeDoesNotKeepTwoPrimaries() {
    try (PostgresRun run = PostgresRun.withPatroni("patroni: { failsafeMode: true }")) {
      run.chaos("node crash --nodes majority --role etcd").advance(25);
      assertThat(run.primaries()).containsExactly(0);

      run.chaos("postgres promote --nodes postgres-1").advance(25);
      assertThat(run.primaries()).hasSizeLessThan(2);
    }
  }
}

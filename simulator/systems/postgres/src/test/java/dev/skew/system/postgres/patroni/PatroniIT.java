package dev.skew.system.postgres.patroni;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.system.postgres.PostgresRun;
import dev.skew.system.postgres.engine.Backend;
import dev.skew.system.postgres.engine.Parameter;
import dev.skew.system.postgres.engine.Role;
import dev.skew.system.postgres.engine.Slot;
import dev.skew.world.kv.Coordination;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Who holds the leader key, and what the members do about it. */
class PatroniIT {

  private static final String READ_ONLY =
      "write ERROR:  cannot execute INSERT in a read-only transaction";

  @Test
  void aStandbyTakesOverWhenTheKeyExpiresAndTheOldPrimaryIsRewound() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      run.chaos("node crash --nodes leader --role postgres --duration 40s").advance(18);
      assertThat(run.primaries()).isEmpty();

      run.advance(15);
      assertThat(run.primaries()).hasSize(1).doesNotContain(0);
      assertThat(run.keys().history().get(0).get(4).asText())
          .isEqualTo(run.keys().leader().orElseThrow());

      run.advance(30);
      assertThat(run.log(0)).anyMatch(line -> line.startsWith("running pg_rewind from"));
      assertThat(run.problems()).isEmpty();
    }
  }

  @Test
  void withoutRewindADivergedServerNeedsReinit() {
    try (PostgresRun run = PostgresRun.withPatroni("patroni: { usePgRewind: false }")) {
      run.chaos("network partition --nodes postgres-0 --duration 45s").advance(80);
      assertThat(run.problems()).singleElement().asString().startsWith("postgres-0 has diverged");

      run.chaos("patroni reinit --nodes postgres-0").advance(20);
      assertThat(run.problems()).isEmpty();
    }
  }

  @Test
  void theStandbyWithMoreWalWins() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      run.chaos("network partition --nodes postgres-1 --peers postgres-0").advance(3);
      run.chaos("node crash --nodes postgres-0").advance(40);

      assertThat(run.primaries()).containsExactly(2);
      assertThat(run.lostCommits()).isLessThanOrEqualTo(1);
    }
  }

  @Test
  void aLaggingStandbyIsPromotedOnlyOnRequestAndLosesCommits() {
    try (PostgresRun run = PostgresRun.withPatroni("patroni: { maximumLagOnFailover: 1KiB }")) {
      run.chaos("network partition --nodes postgres-1,postgres-2 --peers postgres-0").advance(20);
      run.chaos("node crash --nodes postgres-0").advance(50);
      assertThat(run.primaries()).isEmpty();
      assertThat(run.log(1)).contains("My wal position exceeds maximum replication lag");

      run.chaos("patroni failover --candidate postgres-1").advance(3);
      assertThat(run.lastAnswer()).isEqualTo("Successfully failed over to \"postgres-1\"");
      assertThat(run.lostCommits()).isBetween(45L, 100L);
    }
  }

  @Test
  void aSwitchoverLosesNothingAndNeedsNoRewind() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      run.chaos("patroni switchover --candidate postgres-2").advance(20);

      assertThat(run.primaries()).containsExactly(2);
      assertThat(run.lostCommits()).isZero();
      assertThat(run.problems()).isEmpty();
      assertThat(run.events()).noneMatch(event -> event.contains("rewound"));
      assertThat(run.server(2).data().slots())
          .extracting(Slot::name)
          .containsExactly("postgres_0", "postgres_1");
      assertThat(run.server(0).data().slots()).isEmpty();
    }
  }

  @Test
  void stoppingTheLeaderReleasesItsKeyAtOnce() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      run.chaos("unit stop --nodes postgres-0").advance(3);

      assertThat(run.primaries()).hasSize(1).doesNotContain(0);
    }
  }

  @Test
  void aCrashedServerIsRestartedInPlaceUnlessTheStartTimeoutIsZero() {
    try (PostgresRun patient = PostgresRun.withPatroni("");
        PostgresRun eager = PostgresRun.withPatroni("patroni: { primaryStartTimeout: 0s }")) {
      assertThat(patient.chaos("postgres kill-postmaster").advance(15).primaries())
          .containsExactly(0);
      assertThat(patient.server(0).data().wal().timeline().id()).isEqualTo(2);
      assertThat(eager.chaos("postgres kill-postmaster").advance(15).primaries())
          .hasSize(1)
          .doesNotContain(0);
    }
  }

  @Test
  void aLeaderWithoutRoomForWalCrashesAtEachPromotionAndKeepsItsKey() {
    try (PostgresRun run =
        PostgresRun.withPatroni("", "byNode: { postgres-0: { dataDisk: 200MiB } }")) {
      run.chaos("postgres bulk-load --wal 20MiB").advance(60);
      assertThat(run.primaries()).isEmpty();
      assertThat(run.keys().leader()).contains("postgres-0");
      assertThat(run.events())
          .filteredOn(event -> event.endsWith("for a new timeline"))
          .hasSizeGreaterThan(2);

      assertThat(run.chaos("patroni failover --candidate postgres-1").advance(20).primaries())
          .containsExactly(1);
    }
  }

  @Test
  void withoutAQuorumThePrimaryBecomesReadOnlyUntilItReturns() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      run.chaos("node crash --nodes majority --role etcd --duration 50s").advance(25);
      assertThat(run.resultsWithin(10)).containsExactly("read ok", READ_ONLY);

      assertThat(run.advance(30).primaries()).containsExactly(0);
    }
  }

  @Test
  void failsafeModeKeepsThePrimaryOnlyWhileItReachesEveryMember() {
    try (PostgresRun run = PostgresRun.withPatroni("patroni: { failsafeMode: true }")) {
      run.chaos("node crash --nodes majority --role etcd");
      assertThat(run.resultsWithin(60)).containsExactly("read ok", "write ok");

      run.chaos("node crash --nodes postgres-2").advance(25);
      assertThat(run.primaries()).isEmpty();
    }
  }

  @Test
  void standbysDoNotRaceWhileALeaderCallsThemInFailsafeMode() {
    try (PostgresRun run = PostgresRun.withPatroni("patroni: { failsafeMode: true }")) {
      run.chaos("network partition --nodes postgres-0 --peers role:etcd").advance(70);

      assertThat(run.keys().leader()).isEmpty();
      assertThat(run.primaries()).containsExactly(0);
      assertThat(run.problems()).isEmpty();
    }
  }

  @Test
  void aMemberThatIsAheadButMissingFromTheFailsafeKeyBlocksTheRace() {
    try (PostgresRun run = PostgresRun.withPatroni("patroni: { failsafeMode: true }")) {
      run.chaos("network partition --nodes postgres-0 --duration 80s");
      run.chaos("postgres bulk-load --wal 64MiB --duration 2s").advance(60);
      run.chaos("node crash --duration 45s --nodes postgres-" + run.primaries().get(0));

      assertThat(run.advance(120).keys().leader()).isEmpty();
      assertThat(run.keys().failsafeMembers()).containsExactly("postgres-1", "postgres-2");

      run.chaos("patroni failover --candidate postgres-1").advance(60);
      assertThat(run.primaries()).containsExactly(1);
      assertThat(run.problems()).isEmpty();
    }
  }

  @Test
  void aLeaderThatIsRestartedAfterItsPromotionCrashedIsPromotedAgain() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      run.chaos("node crash --nodes postgres-2").chaos("node crash --nodes postgres-0");
      run.chaos("node disk --fault full --nodes postgres-1");
      for (int second = 0; second < 50 && run.host(1).postgres().isPresent(); second++) {
        run.advance(1);
      }
      assertThat(run.events()).anyMatch(event -> event.endsWith("for a new timeline"));

      run.chaos("clear").chaos("patroni restart --nodes postgres-1").advance(90);
      assertThat(run.primaries()).containsExactly(1);
    }
  }

  @Test
  void aPausedClusterDoesNotFailOver() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      run.chaos("patroni edit-config --set pause=true").advance(2);
      assertThat(run.chaos("postgres kill-postmaster").advance(60).primaries()).isEmpty();

      assertThat(run.chaos("patroni edit-config --set pause=").advance(15).primaries()).hasSize(1);
    }
  }

  @Test
  void aFrozenPatroniLeavesTwoPrimariesAndClientsKeepWritingToTheOldOne() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      run.chaos("postgres freeze-patroni").advance(50);
      assertThat(run.primaries()).hasSize(2).contains(0);

      run.chaos("unit restart --nodes postgres-0").advance(30);
      assertThat(run.problems()).isEmpty();
      assertThat(run.activeFaults()).isEmpty();
      assertThat(run.lostCommits()).isGreaterThan(40);
    }
  }

  @Test
  void aResumedPatroniActsOnItsStaleViewAndTakesTheKeyBack() {
    try (PostgresRun run = PostgresRun.withPatroni("patroni: { checksOwner: false }")) {
      run.chaos("postgres freeze-patroni --duration 50s").advance(55);

      assertThat(run.keys().leader()).contains("postgres-0");
      assertThat(run.primaries()).containsExactly(0);
    }
  }

  @Test
  void aProxyStopsUsingAPrimaryWhosePatroniIsFrozen() {
    try (PostgresRun run = PostgresRun.withPatroni("routing: proxy")) {
      run.chaos("postgres freeze-patroni").advance(45);
      long lost = run.lostCommits();

      assertThat(run.advance(20).lostCommits()).isEqualTo(lost);
      assertThat(run.resultsWithin(5)).contains("write ok");
    }
  }

  @Test
  void theWatchdogResetsAFrozenLeaderBeforeItsKeyExpires() {
    try (PostgresRun run = PostgresRun.withPatroni("patroni: { watchdog: true }")) {
      run.advance(40).chaos("postgres freeze-patroni").advance(100);

      assertThat(run.events().stream().filter(event -> event.matches(".*(watchdog|promoted).*")))
          .hasSize(2)
          .first()
          .isEqualTo("postgres-0 is reset by its watchdog");
      assertThat(run.lostCommits()).isLessThanOrEqualTo(1);
      assertThat(run.problems()).isEmpty();
    }
  }

  @Test
  void aClockThatStepsBackDelaysTheLoopUntilTheKeyExpires() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      run.chaos("time jump --nodes postgres-0 --by -5m").advance(50);

      assertThat(run.events()).filteredOn("postgres-0 acquires the leader key"::equals).hasSize(2);
      assertThat(run.primaries()).containsExactly(0);
    }
  }

  @Test
  void synchronousModeReplacesALostStandbyAndStrictModeBlocksWithoutOne() {
    try (PostgresRun run = PostgresRun.withPatroni("patroni: { synchronousMode: on }")) {
      String first = run.keys().syncStandbys().get(0);
      run.chaos("node crash --kind kill --nodes " + first).advance(15);
      assertThat(run.keys().syncStandbys()).hasSize(1).doesNotContain(first);

      run.chaos("node crash --kind kill --nodes " + run.keys().syncStandbys().get(0)).advance(15);
      assertThat(run.keys().syncStandbys()).isEmpty();
      assertThat(run.resultsWithin(3)).contains("write ok");

      run.chaos("patroni edit-config --set synchronous_mode_strict=true").advance(1);
      assertThat(run.sessions(0, Role.APP))
          .anyMatch(each -> each.waitsFor() == Backend.Wait.STANDBY);
      assertThat(run.resultsWithin(8)).doesNotContain("write ok");
    }
  }

  @Test
  void onlyASynchronousStandbyIsPromoted() {
    try (PostgresRun run = PostgresRun.withPatroni("patroni: { synchronousMode: on }")) {
      run.chaos("node crash --nodes postgres-0," + run.keys().syncStandbys().get(0)).advance(60);

      assertThat(run.primaries()).isEmpty();
    }
  }

  @Test
  void aSynchronousStandbyIsReleasedBeforeItRestarts() {
    try (PostgresRun run = PostgresRun.withPatroni("patroni: { synchronousMode: on }")) {
      run.chaos("unit stop --nodes " + run.keys().syncStandbys().get(0));

      assertThat(run.resultsWithin(30)).containsExactly("read ok", "write ok");
    }
  }

  @Test
  void aParameterThatNeedsARestartIsPendingUntilThen() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      run.chaos("postgres set --name max_connections --value 500").chaos("postgres reload");
      assertThat(run.server(0).parameters().pendingRestart()).isEmpty();

      run.chaos(
          "patroni edit-config --set postgresql.parameters.max_connections=200,postgresql.parameters.lock_timeout=2s");
      assertThat(run.server(1).parameters().text(Parameter.LOCK_TIMEOUT)).isEqualTo("2s");
      assertThat(run.keys().members()).allMatch(ClusterState.Member::isRestartPending);

      run.chaos("patroni restart --nodes postgres-0").advance(3);
      assertThat(run.server(0).parameters().amount(Parameter.MAX_CONNECTIONS)).isEqualTo(200);
      assertThat(run.server(0).data().wal().timeline().id()).isEqualTo(1);
    }
  }

  @Test
  void itDropsPhysicalSlotsThatBelongToNoMember() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      run.chaos("postgres create-slot --name backup").chaos("postgres abandoned-slot");
      run.chaos("node crash --nodes postgres-2").advance(70);

      assertThat(run.server(0).data().slots())
          .extracting(Slot::name)
          .containsExactly("cdc", "postgres_1");
    }
  }

  @Test
  void valuesThatAreNotJsonCountAsEmpty() {
    ClusterState state =
        new ClusterState(
            Stream.of("config", "sync", "history", "failover", "members/a")
                .map(key -> new Coordination.Entry(ClusterState.PREFIX + key, "{oops", 1, 0))
                .toList());

    assertThat(state.config()).isEmpty();
    assertThat(state.handover()).isEmpty();
    assertThat(state.syncStandbys()).isEmpty();
    assertThat(state.history()).isEmpty();
    assertThat(state.members()).extracting(ClusterState.Member::role).containsExactly("");
  }
}

package dev.skew.system.postgres.patroni;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.system.postgres.PostgresRun;
import dev.skew.testkit.ExpectedText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/**
 * Switchovers and manual failovers. The comments name the functions of Patroni 3.0.2 that define
 * the results. Answers and log lines are Patroni's own words, so no update may rewrite them.
 */
class HandoverTest {

  // ctl.py, _do_failover_or_switchover; api.py, is_failover_possible
  @Test
  void aCandidateMustBeAnotherMemberThatRuns() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      assertThat(answer(run, "switchover --candidate postgres-0"))
          .isEqualTo("Switchover target and source are the same.");

      run.chaos("node crash --nodes postgres-1,postgres-2");
      assertThat(answer(run, "switchover"))
          .isEqualTo("switchover is not possible: no good candidates have been found");

      run.advance(30); // the member keys expire
      assertThat(answer(run, "failover --candidate postgres-1"))
          .isEqualTo("candidate does not exists");
      assertThat(answer(run, "switchover"))
          .isEqualTo("switchover is not possible: cluster does not have members except leader");
      run.chaos("patroni edit-config --set synchronous_mode=true");
      assertThat(answer(run, "switchover"))
          .isEqualTo("switchover is not possible: can not find sync_standby");
      assertThat(run.primaries()).containsExactly(0);
    }
  }

  // ha.py, is_failover_possible and recover
  @Test
  void aLeaderDoesNotYieldToLaggingStandbysOnRequestOrAfterACrash() {
    try (PostgresRun run =
        PostgresRun.withPatroni(
            "patroni: { maximumLagOnFailover: 1KiB, primaryStartTimeout: 0s }")) {
      run.chaos("node disk --fault stall --nodes postgres-1,postgres-2").advance(15);

      assertThat(answer(run, "failover --candidate postgres-1")).isEqualTo("Failover failed");
      assertThat(run.log(0))
          .contains("manual failover: no healthy members found, failover is not possible");

      assertThat(run.chaos("postgres kill-postmaster").advance(15).primaries()).containsExactly(0);
      assertThat(run.log(0)).doesNotContain("Primary crashed. Failing over.");
    }
  }

  // ha.py, process_manual_failover_from_leader and manual_failover_process_no_leader
  @Test
  void anAsynchronousStandbyIsPromotedOnlyByAFailoverWithoutALeader() {
    try (PostgresRun run = PostgresRun.withPatroni("patroni: { synchronousMode: on }")) {
      String synchronous = run.keys().syncStandbys().get(0);
      int other = synchronous.equals("postgres-1") ? 2 : 1;
      String candidate = " --candidate postgres-" + other;
      assertThat(answer(run, "switchover" + candidate))
          .isEqualTo("candidate name does not match with sync_standby");
      assertThat(answer(run, "failover" + candidate)).isEqualTo("Failover failed");

      run.chaos("node crash --nodes postgres-0," + synchronous).advance(35);
      assertThat(answer(run, "switchover" + candidate)).isEqualTo("This cluster has no leader");
      assertThat(answer(run, "reinit --nodes postgres-" + other))
          .isEqualTo("Cluster has no leader, can not reinitialize");

      assertThat(run.chaos("patroni failover" + candidate).advance(5).primaries())
          .containsExactly(other);
    }
  }

  // api.py, do_POST_failover; ha.py, is_healthiest_node
  @Test
  void aPausedClusterSwitchesOverOnlyToANamedCandidate() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      run.chaos("patroni edit-config --set pause=true");
      assertThat(answer(run, "switchover"))
          .isEqualTo("Switchover is possible only to a specific candidate in a paused state");

      run.chaos("patroni switchover --candidate postgres-2").advance(15);
      assertThat(run.primaries()).containsExactly(2);
      assertThat(run.problems()).hasSize(1);
      ExpectedText.assertWording(HandoverTest.class, "paused", run.problems());
    }
  }

  // ha.py, process_manual_failover_from_leader
  @Test
  void theLeaderDiscardsARequestThatIsOutOfDate() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      putRequest(run, "{\"leader\":\"postgres-1\",\"member\":\"postgres-2\"}");
      putRequest(run, "{\"member\":\"postgres-0\"}");

      assertThat(run.log(0))
          .contains(
              "manual failover: leader name does not match: postgres-1 != postgres-0",
              "manual failover: I am already the leader, no need to failover");
      assertThat(run.keys().handover()).isEmpty();
      assertThat(run.primaries()).containsExactly(0);
    }
  }

  // ha.py, manual_failover_process_no_leader
  @Test
  void theFormerLeaderEndsASwitchoverThatNoOtherMemberCanFinish() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      run.chaos("node crash --nodes postgres-1,postgres-2")
          .chaos("node crash --nodes postgres-0 --duration 35s");
      putRequest(run, "{\"leader\":\"postgres-0\",\"member\":\"postgres-1\"}");

      assertThat(run.advance(40).primaries()).containsExactly(0);
      assertThat(run.log(0)).contains("Cleaning up failover key after acquiring leader lock...");
    }
  }

  private static String answer(PostgresRun run, String request) {
    return run.chaos("patroni " + request).advance(4).lastAnswer();
  }

  /**
   * Writes the key directly, as {@code patronictl} does if the REST API fails, and waits for a
   * loop.
   */
  private static void putRequest(PostgresRun run, String json) {
    run.chaos(
            "etcd put --key /service/main/failover --value "
                + URLEncoder.encode(json, StandardCharsets.UTF_8))
        .advance(10);
  }
}

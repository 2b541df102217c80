package dev.skew.system.mysql;

import static dev.skew.rehearse.simulation.TestScenarios.at;
import static dev.skew.rehearse.simulation.TestScenarios.entry;
import static dev.skew.rehearse.simulation.TestScenarios.measured;
import static dev.skew.rehearse.simulation.TestScenarios.simulate;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.monitor.ScrapedScenario;
import dev.skew.rehearse.simulation.Report;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How replicas and clients see a primary that is killed, paused, out of disk space or partitioned.
 */
class PrimaryOutageTest {

  private static final String SERVERS =
      """
      name: outage
      duration: 100s
      monitoring: { scrape_interval: 5s, evaluation_interval: 5s }
      topology:
        nodes:
          - { role: mysql, count: 2 }
          - { role: client }
      workloads:
        - { name: rows, target: replicas, open: { rate: 5/s }, mix: { write: 1 }, start: 1s }
      """;

  private static final String IO_RUNNING = "mysql_slave_status_slave_io_running";

  @Test
  void theFirstAttemptToReconnectFailsAtOnceAndTheNextFollowsAMinuteLater() {
    ScrapedScenario run = with("chaos node crash --kind kill --duration 20s --nodes mysql-0");

    assertThat(run.sum("mysql_slave_status_last_io_errno", 20)).isEqualTo(2003);
    assertThat(run.sum(IO_RUNNING, 65)).isZero();
    assertThat(run.sum(IO_RUNNING, 80)).isOne();
  }

  @Test
  void aFrozenPrimaryWritesNoHeartbeatAndResumesWithoutConnectionErrors() {
    ScrapedScenario run = with("chaos node pause --duration 75s --nodes mysql-0");

    String lag = "mysql_heartbeat_now_timestamp_seconds - mysql_heartbeat_stored_timestamp_seconds";
    assertThat(run.sum(lag, 60)).isBetween(45.0, 52.0);
    assertThat(run.sum("max(" + lag + ")", 100)).isLessThan(2);
    assertThat(run.sum(IO_RUNNING, 100)).isOne();
    assertThat(run.sum("mysql_global_status_connection_errors_total", 100)).isZero();
  }

  @Test
  void theLogStopsAtTheWriteThatFillsTheFilesystem() {
    ScrapedScenario run =
        ScrapedScenario.of(
            SERVERS.replace("start: 1s", "keys: { count: 1 }, requests: { valueSize: 1MiB }")
                + "hosts: { byNode: { mysql-0: { dataDisk: 210MiB } } }");

    // The replica has the same transactions. The fixed files take 188 MiB.
    assertThat(run.sum("max(mysql_binlog_size_bytes) / 2^20", 90)).isBetween(5.0, 23.0);
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, true"})
  void acknowledgedWritesSurviveAFailoverOnlyWithSemiSync(boolean isSemiSync, boolean areLost) {
    Report report =
        simulate(
            SERVERS.replace("100s", "20s")
                + "replication: { server: { semiSync: "
                + isSemiSync
                + " } }",
            at(5, "chaos network partition --nodes mysql-0 --peers mysql-1"),
            at(10, "chaos node crash --nodes mysql-0"),
            at(11, "chaos replication promote --node mysql-1 --force"));

    assertThat(measured(report, "transactions-lost") > 0).isEqualTo(areLost);
  }

  @ParameterizedTest
  @CsvSource({"mysql-1, true", "mysql-2, false"})
  void semiSyncLosesWritesIfAStaleReplicaIsPromoted(String successor, boolean areLost) {
    Report report =
        simulate(
            SERVERS.replace("100s", "20s").replace("count: 2", "count: 3")
                + "replication: { server: { semiSync: true, semiSyncTimeout: 10d } }",
            at(5, "chaos network partition --nodes mysql-0 --peers mysql-1"),
            at(10, "chaos node crash --nodes mysql-0"),
            at(11, "chaos replication promote --node " + successor + " --force"));

    assertThat(report.timeline())
        .anyMatch(line -> line.text().startsWith(successor + " force-promoted"));
    assertThat(measured(report, "transactions-lost") > 0).isEqualTo(areLost);
  }

  @Test
  void theTimelineSaysThatADemotedPrimaryWaitsForNoReplica() {
    Report report =
        simulate(
            SERVERS.replace("100s", "10s") + "replication: { server: { semiSync: true } }",
            at(2, "chaos mysql set-global --variable read_only --value 1 --nodes mysql-0"),
            at(3, "chaos replication promote --node mysql-1"),
            at(5, "chaos mysql set-global --variable read_only --value 0 --nodes mysql-0"));

    assertThat(report.timeline())
        .extracting(line -> line.text())
        .containsSubsequence(
            "mysql-0 is read-only (read_only)",
            "mysql-0 replicates from mysql-1; semi-sync is off for its own commits",
            "mysql-0 is writable; semi-sync is off for its own commits");
  }

  @Test
  void lostWritesAreBackAsSoonAsThePrimaryHasReplayedThem() {
    String expectations =
        """
        expect:
          - { measure: transactions-lost, comparator: at-least, value: 10, end: 14s }
          - { measure: transactions-lost, comparator: equal, value: 0, end: 20s }
        """;

    assertThat(replayLostWrites(expectations).expectations())
        .hasSize(2)
        .allMatch(each -> each.met());
  }

  @Test
  void followingReplayedWritesDoesNotChangeTheTrace() {
    String model = "model: 6\n";
    String expectation = "expect: [{ measure: writes-out-of-reach, comparator: equal, value: 0 }]";

    assertThat(replayLostWrites(model + expectation).traceHash())
        .isEqualTo(replayLostWrites(model).traceHash());
  }

  /** After a lossy failover, the new primary replicates from the former one. */
  private static Report replayLostWrites(String keys) {
    String login = " --user repl --password set --auto-position on --public-key on";
    return simulate(
        SERVERS.replace("100s", "25s").replace("start: 1s", "start: 1s, keys: { count: 100000 }")
            + keys,
        at(3, "chaos network partition --nodes mysql-0 --peers mysql-1 --duration 9s"),
        at(8, "chaos replication read-only --nodes mysql-0"),
        at(9, "chaos replication promote --node mysql-1 --force"),
        at(14, "chaos mysql change-source --nodes mysql-0 --source mysql-1" + login),
        at(15, "chaos mysql change-source --nodes mysql-1 --source mysql-0" + login),
        at(16, "chaos replication start --nodes mysql-1"));
  }

  private static ScrapedScenario with(String fault) {
    return ScrapedScenario.of(SERVERS + "timeline:\n" + entry(10, fault));
  }
}

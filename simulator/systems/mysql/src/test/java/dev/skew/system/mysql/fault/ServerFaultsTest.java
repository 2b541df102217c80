package dev.skew.system.mysql.fault;

import static dev.skew.rehearse.simulation.TestScenarios.at;
import static dev.skew.rehearse.simulation.TestScenarios.entry;
import static dev.skew.rehearse.simulation.TestScenarios.measured;
import static dev.skew.rehearse.simulation.TestScenarios.problems;
import static dev.skew.rehearse.simulation.TestScenarios.simulate;
import static dev.skew.rehearse.simulation.TestScenarios.texts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Report;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerFaultsTest {

  private static final String SERVERS =
      """
      name: servers
      duration: 30s
      topology:
        nodes:
          - { role: mysql, count: 2 }
          - { role: client }
      workloads:
        - { name: rows, target: replicas, open: { rate: 5/s }, mix: { write: 1 }, start: 1s }
      """;

  private static final String TRANSACTION = "chaos mysql long-transaction --nodes mysql-0";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "chaos mysql kill --user batch --nodes mysql-0",
        "chaos node crash --kind kill --duration 1s --nodes mysql-0",
        "chaos clear"
      })
  void aLongTransactionEndsWithItsCause(String fix) {
    String expect =
        """
        replication: { connectRetry: 1s }
        expect: [{ measure: recovery-time, comparator: at-most, value: 5s }]
        """;

    Report report = simulate(SERVERS + expect, at(5, TRANSACTION), at(10, fix));

    assertThat(measured(report, "operations-unknown")).isBetween(5.0, 35.0);
    assertThat(report.verdict()).isEqualTo(Report.Verdict.PASSED);
  }

  @Test
  void aSecondTransactionIsRefusedOnlyWhileTheFirstIsOpen() {
    Report report =
        simulate(
            SERVERS,
            at(5, TRANSACTION),
            at(6, TRANSACTION),
            at(7, "chaos node crash --kind kill --duration 1s --nodes mysql-0"),
            at(10, TRANSACTION));

    assertThat(texts(report))
        .filteredOn(text -> text.startsWith("refused"))
        .containsExactly("refused: " + TRANSACTION + ": mysql-0 already has a long transaction");
  }

  @Test
  void aMetadataLockEndsWhenAlterTableIsKilledAndCanBeInjectedAgain() {
    String lock = "chaos mysql metadata-lock --nodes mysql-0";
    Report report =
        simulate(
            SERVERS.substring(0, SERVERS.indexOf("workloads:")),
            at(5, lock),
            at(6, "chaos mysql kill --id 15 --nodes mysql-0"),
            at(7, lock),
            at(9, "chaos clear"));

    assertThat(texts(report))
        .containsSubsequence(
            "mysql-0: ALTER TABLE failed with error 1317", "mysql-0: ALTER TABLE completed");
  }

  @Test
  void anEmptyTransactionDoesNotHideALostWrite() {
    String failover =
        SERVERS
            + "timeline:\n"
            + entry(2, "chaos replication stop --thread io --nodes mysql-1")
            + entry(8, "chaos node crash --nodes mysql-0")
            + entry(9, "chaos replication promote --force --node mysql-1")
            + "replication: { server: { heartbeatInterval: 0s } }";

    Report report =
        simulate(failover, at(10, "chaos mysql commit-empty --gtid mysql-0:15 --nodes mysql-1"));

    assertThat(measured(report, "transactions-lost"))
        .isGreaterThan(15)
        .isEqualTo(measured(simulate(failover), "transactions-lost"));
  }

  @Test
  void aLeakNeedsAConnectionLimit() {
    Report report =
        simulate(SERVERS + "model: 1", at(5, "chaos mysql connection-leak --nodes mysql-0"));

    assertThat(texts(report)).anyMatch(text -> text.endsWith("replication.server.maxConnections"));
  }

  @ParameterizedTest
  @CsvSource({"2, false", "1, true"})
  void expiredLogsFreeDiskCapacityExceptInModel1(int model, boolean fillsUp) {
    String settings =
        """
        model: %s
        nodes: { default: { disk: { capacity: 20KiB } } }
        replication: { retention: 1s, fileSize: 4KiB }
        """;

    Report report = simulate(SERVERS + settings.formatted(model));

    assertThat(texts(report).stream().anyMatch(text -> text.contains("no disk space")))
        .isEqualTo(fillsUp);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "kill --nodes mysql-0 | specify either --id or --user",
        "change-source --nodes mysql-1 | specify --source or another option",
        "change-source --auto-position 1 --nodes mysql-1 | must be on or off",
        "commit-empty --gtid mysql-0:1-5 --nodes mysql-1 | must be one GTID",
        "commit-empty --gtid mysql-7:1 --nodes mysql-1 | unknown MySQL server",
        "kill --user report --nodes mysql-0 | did you mean reports?",
        "connection-leak --rate 500/s --nodes mysql-0 | rate must be between 1/h and 100/s",
        "long-transaction --rows 0% --nodes mysql-0 | rows must be above 0%",
        "long-transaction --nodes client-0 | applies only to nodes of role mysql",
        "set-global --variable x --value 1 --nodes mysql-0 | must be one of max_connections",
        "set-global --variable max_connections --value 0 --nodes mysql-0 | between 1 and 100000"
      })
  void invalidCommandIsRejectedWithAHint(String command, String message) {
    assertThat(problems(SERVERS + "timeline:\n" + entry(5, "chaos mysql " + command)))
        .singleElement()
        .asString()
        .contains(message);
  }
}

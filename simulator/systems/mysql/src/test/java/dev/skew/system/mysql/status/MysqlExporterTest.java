package dev.skew.system.mysql.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RulePack;
import dev.skew.oracle.PublicRules;
import dev.skew.rehearse.monitor.ScrapedScenario;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MysqlExporterTest {

  private static final String SCENARIO =
      """
      name: servers
      duration: %s
      topology:
        nodes:
          - { role: mysql, count: 2, version: %s }
          - { role: client }
      workloads:
        - { name: rows, target: replicas, open: { rate: 1/s }, mix: { one: 1, write: 1 }, start: 1s }
      """;

  @Test
  void aFrozenServerIsDownWhileItsExporterIsUp() {
    ScrapedScenario run = run("1m", "8.4.3", fault("chaos node pause --nodes mysql-1"));

    assertThat(run.sum("mysql_up{instance='mysql-1:9104'}", 60)).isZero();
    assertThat(run.sum("up{instance='mysql-1:9104'}", 60)).isEqualTo(1);
    assertThat(run.sum("scrape_duration_seconds{instance='mysql-1:9104'}", 60)).isEqualTo(9.75);
    assertThat(run.series("{__name__=~'mysql_.*', instance='mysql-1:9104'}", 60)).hasSize(1);
  }

  @Test
  void aStoppedReplicaStillNamesItsSource() throws Exception {
    String rules =
        """
        groups:
          - name: replicas
            rules:
              - alert: ApplierStands
                expr: |
                  mysql_slave_status_master_server_id != 0
                  unless on (instance) mysql_slave_status_slave_sql_running == 1
                for: 1m
        """;
    List<RuleGroup> groups = RuleFile.read("rules", rules, RuleFile.Dialect.DEFAULT).groups();

    assertThat(alerts(groups, fault("chaos replication stop --nodes mysql-1")))
        .containsExactly("ApplierStands");
  }

  @ParameterizedTest
  @CsvSource({
    "2.1.0, '', slave",
    "8.0.36, '', slave",
    "8.4.0, '', replica",
    "8.4.3, 'model: 1', slave replica",
    "9.1.0, 'replication: { server: { legacyMetricNames: true } }', slave replica"
  })
  void theVersionSelectsTheNamesOfReplicaStatus(String version, String setting, String terms) {
    ScrapedScenario run = run("20s", version, setting);

    assertThat(run.series("{__name__=~'mysql_slave_status_.*_io_running'}", 20))
        .map(series -> series.metric().replaceAll("mysql_slave_status_|_io_running", ""))
        .containsExactlyInAnyOrder(terms.split(" ", -1));
  }

  @Test
  void theExporterCannotConnectAtTheLimitAndThenReportsTheRefusals() {
    ScrapedScenario run =
        run(
            "2m",
            "8.0.36",
            fault("chaos mysql connection-leak --rate 10/s --duration 1m --nodes mysql-0"));

    assertThat(run.sum("mysql_up{instance='mysql-0:9104'}", 75)).isZero();
    assertThat(run.sum("mysql_global_status_connection_errors_total", 120)).isBetween(440.0, 480.0);
    assertThat(run.sum("mysql_global_status_threads_connected{instance='mysql-0:9104'}", 120))
        .isLessThan(5);
  }

  @Test
  void aLeakResumesAfterARestart() {
    String timeline =
        fault("chaos mysql connection-leak --rate 1/s --nodes mysql-0")
            + TestScenarios.entry(50, "chaos node crash --duration 10s --nodes mysql-0");

    ScrapedScenario run = run("100s", "8.0.36", timeline);

    assertThat(
            run.sum("mysql_info_schema_processlist_processes_by_user{mysql_user='reports'}", 100))
        .isBetween(24.0, 41.0);
    assertThat(run.sum("mysql_global_status_uptime{instance='mysql-0:9104'}", 100)).isLessThan(41);
  }

  @ParameterizedTest
  @CsvSource({
    "MySQLDown, chaos node pause --nodes mysql-1",
    "MySQLReplicationNotRunning, chaos replication stop --nodes mysql-1",
    "MySQLReplicationLag, chaos mysql long-transaction --nodes mysql-1",
    "MySQLHeartbeatLag, chaos network partition --nodes mysql-1"
  })
  void eachMatchingAlertOfTheMixinFiresUnderAFault(String alert, String command) throws Exception {
    assertThat(alerts(mixin(), fault(command))).contains(alert);
  }

  @Test
  void theMixinIsSilentOnHealthyServers() throws Exception {
    assertThat(alerts(mixin(), "")).isEmpty();
  }

  @Test
  void theBuiltInRulesAreSilentOnHealthyServers() {
    assertThat(alerts(RulePack.MYSQL.groups(), "")).isEmpty();
  }

  private static List<RuleGroup> mixin() throws Exception {
    return PublicRules.read("mixins/mysql-rules.yaml", "mixins/mysql-alerts.yaml");
  }

  private static List<String> alerts(List<RuleGroup> rules, String timeline) {
    return ScrapedScenario.of(
            TestScenarios.read(SCENARIO.formatted("8m", "8.0.36") + timeline), rules)
        .monitoring()
        .episodes()
        .stream()
        .map(each -> each.alertName())
        .toList();
  }

  private static String fault(String command) {
    return "timeline:\n" + TestScenarios.entry(20, command);
  }

  private static ScrapedScenario run(String duration, String version, String rest) {
    return ScrapedScenario.of(SCENARIO.formatted(duration, version) + rest);
  }
}

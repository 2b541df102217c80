package dev.skew.system.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an operator sees of the database agrees with the application and the hosts. */
class EvidenceIT {

  private static final String PSQL = "psql -h postgres-0 -U postgres -Atc ";
  private static final String POOLER = "pgbouncer: { enabled: true }";
  private static final String APP_LOG = "kubectl logs deploy/api";
  private static final String WRONG =
      "chaos service configure --service api --set DB=old --dependency postgres --wrong ";
  private static final String PASSWORD = "FATAL:  password authentication failed for user \"app\"";

  @Test
  void eachBusyConnectionIsABlockedSession() {
    try (SingleUserShell shell = open("")) {
      run(shell, "chaos postgres idle-transaction --rows 100%; sleep 20");
      double blocked = 0;
      for (int i = 0; i < 10; i++) {
        blocked +=
            number(
                shell,
                "sleep 3; "
                    + PSQL
                    + "'select count(*) from pg_stat_activity where cardinality(pg_blocking_pids(pid)) > 0'",
                "(\\d+)");
      }
      assertThat(blocked / 10).isBetween(13.0, 16.0);
      assertThat(
              number(
                  shell,
                  "promql 'sum(pg_stat_activity_count{wait_event_type=\"Lock\"})'",
                  "=> (\\S+)"))
          .isBetween(8.0, 16.0);
    }
  }

  @Test
  void sessionsStayBlockedBetweenRareSamples() {
    String scenario =
        Store.scenario("rate: 20/s, sample: 1/s", "", ", pool: { size: 8, wait: 1s }");
    try (SingleUserShell shell =
        new SingleUserShell(
            RunRequest.of(TestScenarios.read(scenario), 3),
            15 * SimTime.SECOND,
            List.of(),
            RunListener.NONE)) {
      run(shell, "chaos postgres idle-transaction --rows 100%; sleep 20");
      String count =
          "'select count(*) from pg_stat_activity where cardinality(pg_blocking_pids(pid)) > 0'";
      double blocked = 0;
      for (int i = 0; i < 20; i++) {
        blocked += number(shell, "sleep 1.3; " + PSQL + count, "(\\d+)");
      }
      assertThat(blocked / 20).isBetween(14.0, 16.0);
    }
  }

  @Test
  void aSessionHasTheAddressAndNameOfItsPod() {
    try (SingleUserShell shell = open("")) {
      List<String> pods = podAddresses(shell);
      assertThat(
              run(
                      shell,
                      PSQL
                          + "\"select distinct client_addr, application_name from pg_stat_activity where usename = 'app'\"")
                  .lines())
          .containsExactlyInAnyOrder(pods.get(0) + "|api", pods.get(1) + "|api");
      assertThat(run(shell, "ssh postgres-0 ps aux")).contains(pods);
    }
  }

  @Test
  void pgBouncerShowsThePodAndPassesOnItsName() {
    try (SingleUserShell shell = open(POOLER)) {
      assertThat(
              run(shell, "psql -h postgres-0 -p 6432 -U postgres -At pgbouncer -c 'SHOW CLIENTS'"))
          .contains(podAddresses(shell).get(0) + "|api");
      assertThat(
              run(
                      shell,
                      PSQL
                          + "\"select distinct client_addr, application_name from pg_stat_activity where usename = 'app'\"")
                  .lines())
          .containsExactly("127.0.0.1|api");
    }
  }

  @Test
  void scansKeepTheCpusBusyInEveryView() {
    try (SingleUserShell shell = open("")) {
      run(shell, "chaos postgres bad-plan --takes 1500ms; sleep 90");
      String top = "ssh postgres-0 top -bn1";
      assertThat(number(shell, top, "([\\d.]+) id")).isZero();
      assertThat(
              number(
                  shell,
                  top + " | awk '$12 == \"postgres\" {sum += $9} END {print sum}'",
                  "([\\d.]+)"))
          .isBetween(380.0, 405.0);
      assertThat(number(shell, "ssh postgres-0 uptime", "average: ([\\d.]+)"))
          .isBetween(10.0, 16.0);
      assertThat(
              number(
                  shell,
                  "promql 'sum(rate(node_cpu_seconds_total{instance=~\"postgres-0.*\",mode=\"user\"}[1m]))'",
                  "=> (\\S+)"))
          .isBetween(3.8, 4.0);

      run(shell, PSQL + "'ANALYZE orders'; sleep 40");
      assertThat(number(shell, top, "([\\d.]+) id")).isGreaterThan(95);
    }
  }

  @Test
  void aBadPlanShowsInThePlanAndInTheTimesOfWeightedStatements() {
    try (SingleUserShell shell = open("")) {
      String explain = PSQL + "\"explain select * from orders where id = 'a'\"";
      run(shell, "sleep 10");
      assertThat(
              run(
                  shell,
                  PSQL
                      + "'select sum(calls), sum(calls) = min(idx_scan), sum(rows) = min(n_tup_ins + n_tup_upd), sum(shared_blks_hit) = min(blks_hit) from pg_stat_statements, pg_stat_user_tables, pg_stat_database'"))
          .matches("[89]\\d\\d\\|t\\|t\\|t\n");

      run(shell, "chaos postgres bad-plan --takes 100ms; sleep 1");
      run(shell, PSQL + "'select pg_stat_statements_reset()'; sleep 10");
      assertThat(run(shell, explain)).startsWith("Seq Scan on orders");
      assertThat(number(shell, PSQL + "'select min_exec_time from pg_stat_statements'", "(\\S+)"))
          .isBetween(99.0, 101.0);

      run(shell, PSQL + "'ANALYZE orders'");
      assertThat(run(shell, explain)).startsWith("Index Scan using orders_pkey");
    }
  }

  @Test
  void aReportUsesOneCpu() {
    try (SingleUserShell shell = open("")) {
      run(shell, "chaos postgres slow-query --nodes postgres-1; sleep 30");
      assertThat(number(shell, "ssh postgres-1 top -bn1", "R +([\\d.]+)")).isBetween(95.0, 100.0);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "network partition --nodes postgres-0 --cause switch, timed out, refused",
    "node crash --nodes postgres-0 --kind power, timed out, refused",
    "node crash --nodes postgres-0 --kind kill, refused, timed out"
  })
  void droppedPacketsAreATimeoutAndAClosedPortIsARefusal(String fault, String text, String other) {
    try (SingleUserShell shell = open("")) {
      run(shell, "chaos " + fault + "; kubectl rollout restart deploy/api; sleep 130");
      assertThat(
              run(
                  shell,
                  "ssh postgres-1 'sudo grep FATAL /var/log/postgresql/postgresql*.log' | tail -1"))
          .contains("port 5432 failed: Connection " + text);
      assertThat(run(shell, APP_LOG))
          .contains("connection to postgres failed: connection " + text)
          .doesNotContain("connection " + other);
    }
  }

  @ParameterizedTest
  @CsvSource({
    WRONG + "credential," + PASSWORD,
    "chaos kube break --object deploy/api --with stale-secret," + PASSWORD,
    WRONG + "route,FATAL:  database \"app_old\" does not exist"
  })
  void aWrongLoginIsInBothLogs(String fault, String error) {
    try (SingleUserShell shell = open("")) {
      run(shell, fault + "; sleep 60");
      assertThat(run(shell, "ssh postgres-0 'sudo cat /var/log/postgresql/postgresql*.log'"))
          .contains(error);
      assertThat(run(shell, APP_LOG)).contains("query to postgres failed: " + error);
    }
  }

  @Test
  void pgBouncerRejectsAWrongPasswordItself() {
    try (SingleUserShell shell = open(POOLER)) {
      run(shell, WRONG + "credential; sleep 60");
      assertThat(run(shell, "ssh postgres-0 'sudo cat /var/log/postgresql/pgbouncer.log'"))
          .contains("pooler error: password authentication failed");
      assertThat(run(shell, APP_LOG)).contains("FATAL:  password authentication failed");
    }
  }

  private static SingleUserShell open(String postgres) {
    String scenario =
        Store.scenario("rate: 40/s, sample: 2/s", postgres, ", pool: { size: 8, wait: 1s }");
    return new SingleUserShell(
        RunRequest.of(TestScenarios.read(scenario), 3),
        15 * SimTime.SECOND,
        List.of(),
        RunListener.NONE);
  }

  private static List<String> podAddresses(SingleUserShell shell) {
    return List.of(
        run(shell, "kubectl get pods -l app=api -o jsonpath='{.items[*].status.podIP}'")
            .strip()
            .split(" "));
  }

  private static String run(SingleUserShell shell, String line) {
    ShellAnswer answer = shell.type(line);
    assertThat(answer.exitCode()).as("%s: %s", line, answer.text()).isZero();
    assertThat(answer.err()).as(line).doesNotContain("rror");
    return answer.out();
  }

  private static double number(SingleUserShell shell, String line, String pattern) {
    String text = run(shell, line);
    Matcher found = Pattern.compile(pattern).matcher(text);
    assertThat(found.find()).as(text).isTrue();
    return Double.parseDouble(found.group(1));
  }
}

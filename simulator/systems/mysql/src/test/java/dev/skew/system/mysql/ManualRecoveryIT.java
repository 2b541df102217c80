package dev.skew.system.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Failover and re-seeding with nothing but the MySQL client. */
class ManualRecoveryIT {

  private static final String CLUSTER =
      """
      name: recovery
      duration: 10m
      topology:
        nodes:
          - { role: mysql, count: 3 }
          - { role: client }
      replication: { retention: 20s, fileSize: 4KiB }
      workloads:
        - { name: orders, target: replicas, open: { rate: 5/s }, keys: { count: 20 }, mix: { write: 1 } }
      timeline:
      """;

  private static final String CLONE =
      "CLONE INSTANCE FROM 'repl'@'mysql-0':3306 IDENTIFIED BY 'secret'";
  private static final String PREPARE =
      "STOP REPLICA; SET GLOBAL super_read_only = OFF, clone_valid_donor_list = 'mysql-0:3306'";

  @Test
  void manualFailoverRestoresWritesAndReplication() {
    try (SingleUserShell session =
        at(
            40,
            "{ at: 20s, fault: chaos replication stop --thread io --nodes mysql-2 }",
            "{ at: 30s, fault: chaos node crash --nodes mysql-0 }")) {
      String ahead = sql(session, 1, "SELECT @@gtid_executed");
      String behind = sql(session, 2, "SELECT @@gtid_executed");
      assertThat(
              sql(
                  session,
                  1,
                  "SELECT GTID_SUBSET('%s', '%s'), GTID_SUBSET('%2$s', '%1$s')"
                      .formatted(behind, ahead)))
          .isEqualTo("1\t0");
      assertThat(sql(session, 1, "RESET REPLICA ALL")).startsWith("ERROR 3081");

      assertThat(
              sql(
                  session,
                  1,
                  "STOP REPLICA; RESET REPLICA ALL; SET GLOBAL super_read_only = OFF; DO SLEEP(2); SELECT @@read_only, @@super_read_only, @@gtid_executed"))
          .isEqualTo("1\t0\t" + ahead);
      sql(session, 1, "SET GLOBAL read_only = OFF");
      assertThat(sql(session, 2, follow(1))).isEmpty();
      session.type("sleep 3");

      String executed = sql(session, 1, "SELECT @@gtid_executed");
      assertThat(executed).startsWith(ahead + ",\\nmysql-1:1-");
      assertThat(sql(session, 2, "SELECT WAIT_FOR_EXECUTED_GTID_SET('" + executed + "', 5)"))
          .isEqualTo("0");
      assertThat(sql(session, 1, "SHOW REPLICAS")).isEqualTo("3\tmysql-2\t3306\t2\tmysql-2");
    }
  }

  @Test
  void cloningRepairsAReplicaWhoseTransactionsWerePurged() {
    try (SingleUserShell session =
        at(80, "{ at: 5s, for: 70s, fault: chaos replication stop --nodes mysql-2 }")) {
      assertThat(sql(session, 2, "SHOW REPLICA STATUS")).contains("error 1236");
      assertThat(sql(session, 2, CLONE)).startsWith("ERROR 3869");
      assertThat(sql(session, 2, "SET GLOBAL clone_valid_donor_list = 'mysql-0:3306'; " + CLONE))
          .startsWith("ERROR 1290");
      long before = Long.parseLong(sql(session, 0, "SELECT UNIX_TIMESTAMP()"));

      assertThat(sql(session, 2, PREPARE + "; " + CLONE + "; SHOW REPLICA STATUS")).isEmpty();

      assertThat(Long.parseLong(sql(session, 0, "SELECT UNIX_TIMESTAMP()")) - before)
          .isBetween(12L, 20L);
      assertThat(
              sql(
                  session,
                  2,
                  "SELECT state FROM performance_schema.clone_status; SELECT @@super_read_only"))
          .isEqualTo("Completed\n1");
      sql(session, 2, follow(0));
      String executed = sql(session, 0, "SELECT @@gtid_executed");
      assertThat(sql(session, 2, "SELECT WAIT_FOR_EXECUTED_GTID_SET('" + executed + "', 5)"))
          .isEqualTo("0");
    }
  }

  @Test
  void aCloneFailsWhenItsDonorDies() {
    try (SingleUserShell session = at(5, "{ at: 10s, fault: chaos node crash --nodes mysql-0 }")) {
      assertThat(sql(session, 2, PREPARE + "; " + CLONE)).startsWith("ERROR 3862");
    }
  }

  @Test
  void aDelayIsRemovedOnlyWhileTheApplierIsStopped() {
    try (SingleUserShell session =
        at(10, "{ at: 2s, fault: chaos throttle replication --replicas mysql-1 --latency 1m }")) {
      String change = "CHANGE MASTER TO MASTER_DELAY = 0";
      assertThat(sql(session, 1, change)).startsWith("ERROR 3085");
      sql(session, 1, "STOP SLAVE SQL_THREAD; " + change + "; START SLAVE; DO SLEEP(2)");

      assertThat(session.type("mysql -h mysql-1 -Ee 'SHOW SLAVE STATUS'").text())
          .contains("SQL_Delay: 0", "Seconds_Behind_Master: 0");
    }
  }

  /** The expected texts are those of MySQL 8.0.33. */
  @Test
  void theClientPrintsAsTheRealOneDoes() {
    try (SingleUserShell session = at(5, "{ at: 9m, fault: chaos clear }")) {
      assertThat(
              session.type("mysql -uroot -psecret -h mysql-0 -Nte \"SELECT @@port, 'a;c'\"").text())
          .isEqualTo("+------+-----+\n| 3306 | a;c |\n+------+-----+\n");
      assertThat(session.type("mysql -h mysql-0 -Be 'SELECT @@port AS p -- the port'").text())
          .isEqualTo("p\n3306\n");
      assertThat(session.type("echo 'SELECT @@port p' | mysql -h mysql-0 -s").text())
          .isEqualTo("3306\n");
      assertThat(sql(session, 0, "SELECT GTID_SUBTRACT('b:1-3,a:1-10', 'a:4-5:7')"))
          .isEqualTo("a:1-3:6:8-10,\\nb:1-3");
      assertThat(sql(session, 0, "SELECT GTID_SUBSET('', 'x')"))
          .isEqualTo("ERROR 1772 (HY000) at line 1: Malformed GTID set specification 'x'.");
      assertThat(sql(session, 0, "foo bar; SELECT @@port"))
          .startsWith("ERROR 1064")
          .doesNotContain("3306");
      assertThat(sql(session, 0, "SET read_only = 1")).startsWith("ERROR 1229");
      assertThat(sql(session, 0, "STOP REPLICA; START REPLICA")).startsWith("ERROR 1200");
      assertThat(sql(session, 0, "SHOW ENGINE INNODB MUTEX")).contains("not supported");
      assertThat(session.type("mysqladmin -h mysql-0 ping status processlist").text())
          .contains("mysqld is alive\nUptime: ", "Binlog Dump GTID");
      assertThat(session.type("mysqladmin -h mysql-0 -P 1 ping").exitCode()).isOne();
    }
  }

  @Test
  void aSpareJoinsWhenItIsStartedAndDoesNotPreventASwitchover() {
    String scenario =
        CLUSTER
                .replace(
                    "- { role: mysql, count: 3 }",
                    "- { role: mysql, spare: true }\n    - { role: mysql, count: 2 }")
                .replace("retention: 20s", "retention: 1d")
            + "  - { at: 10s, fault: chaos replication promote --node mysql-2 }\n";
    try (SingleUserShell session =
        new SingleUserShell(
            RunRequest.of(TestScenarios.read(scenario), 1),
            30 * SimTime.SECOND,
            List.of(),
            RunListener.NONE)) {
      assertThat(sql(session, 2, "SELECT @@read_only")).isEqualTo("0");
      assertThat(session.type("promql mysql_up").out())
          .contains("mysql-1")
          .doesNotContain("mysql-0");

      session.type("ssh mysql-0 sudo systemctl start mysql; sleep 40");

      assertThat(session.type("promql 'mysql_up == 1'").out()).contains("mysql-0");
      assertThat(sql(session, 0, "SELECT @@gtid_executed")).contains("mysql-1:1-", "mysql-2:1-");
      assertThat(session.type("ssh mysql-0 sudo ls " + sql(session, 0, "SELECT @@datadir")).out())
          .contains("binlog");
    }
  }

  private static String follow(int source) {
    return "STOP REPLICA; CHANGE REPLICATION SOURCE TO SOURCE_HOST = 'mysql-"
        + source
        + "', SOURCE_USER = 'repl', SOURCE_PASSWORD = 'secret', SOURCE_AUTO_POSITION = 1, GET_SOURCE_PUBLIC_KEY = 1; START REPLICA";
  }

  private static SingleUserShell at(int seconds, String... timeline) {
    String scenario = CLUSTER + "  - " + String.join("\n  - ", timeline) + "\n";
    return new SingleUserShell(
        RunRequest.of(TestScenarios.read(scenario), 1),
        seconds * SimTime.SECOND,
        List.of(),
        RunListener.NONE);
  }

  private static String sql(SingleUserShell session, int server, String statements) {
    return session.type("mysql -h mysql-" + server + " -NBe \"" + statements + "\"").text().strip();
  }
}

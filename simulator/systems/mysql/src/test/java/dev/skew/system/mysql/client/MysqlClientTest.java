package dev.skew.system.mysql.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The primary has a leaking client and an idle transaction, and is out of connections. */
class MysqlClientTest {

  private static final String SCENARIO =
      """
      name: on-call
      duration: 5m
      topology:
        nodes:
          - { role: mysql, count: 2, version: 8.0.36 }
          - { role: mysql, version: 8.4.3 }
          - { role: client }
      replication: { fileSize: 4KiB, server: { maxConnections: 30 } }
      workloads:
        - { name: rows, target: replicas, open: { rate: 4/s }, mix: { write: 1 }, start: 1s }
      timeline:
        - { at: 15s, fault: chaos mysql long-transaction --nodes mysql-0 }
        - { at: 15s, fault: chaos mysql connection-leak --nodes mysql-0 }
      """;

  private final SingleUserShell session =
      new SingleUserShell(
          RunRequest.of(TestScenarios.read(SCENARIO), 1),
          25 * SimTime.SECOND,
          List.of(),
          RunListener.NONE);

  @AfterEach
  void close() {
    session.close();
  }

  @Test
  void anErrorOfTheEngineGetsANoteForItsKind() {
    assertThat(primary("SELECT nosuch FROM sys.innodb_lock_waits")).contains("only some columns");
    assertThat(primary("SELECT 1 FROM nosuch")).contains("man mysql lists the tables");
    assertThat(primary("SELECT nosuch(1) FROM sys.innodb_lock_waits")).contains("own functions");
  }

  @Test
  void theBlockingThreadCanBeFoundAndKilled() {
    assertThat(primary("SHOW FULL PROCESSLIST"))
        .contains("Binlog Dump GTID", "batch.internal")
        .containsPattern("updating +\\| (UPDATE|INSERT)");
    String kill =
        primary("SELECT DISTINCT sql_kill_blocking_connection AS k FROM sys.innodb_lock_waits\\G")
            .replaceFirst("(?s).*k: ", "")
            .strip();

    assertThat(primary("SHOW ENGINE INNODB STATUS\\G"))
        .contains(
            "TRX HAS BEEN WAITING", "MySQL thread id " + kill.substring("KILL ".length()) + ",");
    assertThat(primary(kill)).isEmpty();

    assertThat(primary("SELECT * FROM information_schema.INNODB_TRX")).isEmpty();
    assertThat(primary(kill)).startsWith("ERROR 1094 (HY000) at line 1: Unknown thread id");
  }

  @Test
  void theLeakingUserCanBeFoundAndLockedOut() {
    String sleepers =
        "SELECT user, count(*) AS n FROM information_schema.processlist"
            + " WHERE command = 'Sleep' GROUP BY user ORDER BY n DESC LIMIT 1\\G";
    assertThat(primary(sleepers)).contains("user: reports");

    assertThat(primary("ALTER USER 'reports'@'%' ACCOUNT LOCK")).isEmpty();
    session.type("chaos mysql kill --user reports --nodes mysql-0; sleep 2");

    assertThat(primary("SHOW PROCESSLIST")).doesNotContain("reports");
    assertThat(sql("mysql-1", "ALTER USER reports ACCOUNT UNLOCK")).startsWith("ERROR 1290");
    assertThat(primary("ALTER USER nobody ACCOUNT LOCK")).startsWith("ERROR 1396");
  }

  @Test
  void theConnectionLimitCanBeRaised() {
    assertThat(primary("SHOW GLOBAL STATUS LIKE 'threads_conn%'")).contains("| 31 ");

    primary("SET GLOBAL max_connections = 99999999999999999999");

    assertThat(primary("SELECT @@max_connections, @@global.read_only, VERSION()\\G"))
        .contains("@@max_connections: 100000", "@@global.read_only: 0", "VERSION(): 8.0.36");
    assertThat(primary("SET GLOBAL sql_mode = 1")).contains("not supported", "max_connections");
  }

  @Test
  void aServerCanBeMadeReadOnlyAndWritable() {
    primary("SET GLOBAL super_read_only = ON");
    assertThat(primary("SELECT @@read_only\\G")).contains("@@read_only: 1");

    primary("SET GLOBAL read_only=0");
    assertThat(primary("SELECT @@read_only\\G")).contains("@@read_only: 0");
  }

  @Test
  void binaryLogsCanBeListedAndPurged() {
    assertThat(primary("SHOW BINARY LOGS")).contains("binlog.000001", "binlog.000003");

    primary("PURGE BINARY LOGS BEFORE NOW() - INTERVAL 1 HOUR");
    primary("PURGE BINARY LOGS TO 'binlog.000002'");
    assertThat(primary("SHOW BINARY LOGS")).doesNotContain("000001").contains("000002");
    assertThat(primary("PURGE BINARY LOGS TO 'binlog.000001'")).startsWith("ERROR 1373");

    primary("FLUSH BINARY LOGS");
    primary("PURGE BINARY LOGS BEFORE NOW()");
    assertThat(primary("SHOW BINARY LOGS\\G")).contains("File_size: 197").doesNotContain("2. row");
  }

  @Test
  void aReplicaShowsThePositionOfItsSource() {
    String position =
        primary("SHOW MASTER STATUS\\G").replaceFirst("(?s).*Position: (\\d+).*", "$1");

    assertThat(sql("mysql-1", "SHOW SLAVE STATUS\\G"))
        .contains("Exec_Master_Log_Pos: " + position + "\n", "Master_Server_Id: 1");
    assertThat(sql("mysql-2", "SHOW REPLICA STATUS\\G"))
        .contains("Exec_Source_Log_Pos: " + position + "\n");
    assertThat(sql("mysql-2", "SHOW SLAVE STATUS")).startsWith("ERROR 1064");
    assertThat(session.type("mysql -e 'SHOW PROCESSLIST'").text()).contains("-h NODE");
  }

  private String primary(String statement) {
    return sql("mysql-0", statement);
  }

  private String sql(String server, String statement) {
    return session.type("mysql -h " + server + " -e \"" + statement + "\"").text();
  }
}

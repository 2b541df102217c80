package dev.skew.system.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.system.mysql.client.ServerTables;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The expected texts and numbers are those of MySQL 8.0.33. */
class ServerOutputTest {

  private final MysqlTestSession session = new MysqlTestSession("");

  @AfterEach
  void close() {
    session.close();
  }

  @Test
  void replicaStatusHasAllColumns() {
    assertThat(session.status(1).lines())
        .hasSize(61)
        .contains(
            "             Replica_IO_State: Waiting for source to send event",
            "Source_SSL_Verify_Server_Cert: No",
            "        Get_Source_public_key: 1")
        .endsWith("            Network_Namespace: ");
    assertThat(session.type("mysql -h mysql-1 -e 'SHOW SLAVE STATUS\\G'"))
        .contains(" Get_master_public_key: 1", " Master_Retry_Count: 86400");
  }

  @Test
  void aReplicaLogsTheLossOfItsSource() {
    session.type("chaos node crash --kind kill --nodes mysql-0; sleep 2");

    String error =
        "Error reconnecting to source 'repl@mysql-0:3306'. This was attempt 1/86400, with a delay of 60 seconds between attempts. Message: Can't connect to MySQL server on 'mysql-0:3306' (111)";
    assertThat(session.status(1))
        .contains(error)
        .containsPattern("IO_Error_Timestamp: \\d{6} \\d\\d:");
    assertThat(session.errorLog(1))
        .containsPattern("^\\S+\\.\\d{6}Z 0 \\[System] \\[MY-010116]")
        .containsSubsequence("[MY-010931]", "[MY-014002]", "[MY-010557]", "[MY-010897]")
        .endsWith(
            "[MY-010584] [Repl] Replica I/O for channel '': " + error + ", Error_code: MY-002003");
    assertThat(session.type("mysqladmin -h mysql-0 ping")).contains("(111)", "telnet mysql-0 3306");
  }

  @Test
  void onlyAStartAfterACrashRunsRecovery() {
    session.restart(1);
    assertThat(session.errorLog(1))
        .contains("Shutdown complete")
        .doesNotContain("XA crash recovery");

    session.type("chaos node crash --kind kill --duration 1s --nodes mysql-1; sleep 5");

    assertThat(session.errorLog(1)).containsOnlyOnce("XA crash recovery finished");
  }

  @Test
  void aFrozenServerAcceptsAConnectionButDoesNotGreet() {
    session.type("chaos node pause --nodes mysql-0; chaos node crash --nodes mysql-1");

    assertThat(session.sql(0, "SELECT 1"))
        .startsWith("ERROR 2013")
        .contains("initial communication");
    assertThat(session.type("timeout 3 mysqladmin -h mysql-0 ping; echo $?")).isEqualTo("124");
    assertThat(session.sql(1, "SELECT 1")).startsWith("ERROR 2003").endsWith("(110)");
  }

  @Test
  void aReplicaHasACoordinatorAndFourWorkers() {
    String workers =
        "SELECT worker_id, service_state FROM performance_schema.replication_applier_status_by_worker";
    assertThat(session.sql(1, "SHOW PROCESSLIST").lines().map(line -> line.split("\t", -1)[1]))
        .containsExactly(
            "event_scheduler",
            "system user",
            "system user",
            "system user",
            "system user",
            "system user",
            "system user",
            "root");
    assertThat(session.sql(1, "SHOW STATUS LIKE 'Threads_running'")).endsWith("\t2");

    session.sql(1, "KILL 9");

    assertThat(session.sql(1, workers)).isEqualTo("1\tOFF\n2\tOFF\n3\tOFF\n4\tOFF");
    assertThat(session.sql(0, workers)).isEmpty();
    assertThat(session.sql(1, "STOP REPLICA SQL_THREAD; SHOW WARNINGS")).startsWith("Note\t3084\t");
  }

  @Test
  void aRowLockWaitIsAlsoBlockedByEarlierWaits() {
    session.type("chaos mysql long-transaction --rows 100% --nodes mysql-0; sleep 5");

    String answer =
        session.sql(
            0,
            "SELECT (SELECT count(*) FROM performance_schema.data_lock_waits),"
                + " (SELECT sum(n * (n + 1) // 2) FROM (SELECT count(*) n FROM performance_schema.data_locks"
                + " WHERE lock_status = 'WAITING' GROUP BY lock_data) q)");
    assertThat(answer).matches("([1-9]\\d+)\t\\1");
    assertThat(
            session.sql(
                0,
                "SELECT DISTINCT processlist_user FROM sys.innodb_lock_waits JOIN performance_schema.threads"
                    + " ON processlist_id = blocking_pid WHERE blocking_query IS NULL"))
        .isEqualTo("batch");
    assertThat(session.sql(0, "SELECT * FROM sys.innodb_lock_waits LIMIT 1").split("\t"))
        .hasSize(30)
        .doesNotContain("S,REC_NOT_GAP");
  }

  @Test
  void everyTableOfTheManualCanBeRead() {
    String queries =
        String.join("; ", ServerTables.names().stream().map("SELECT * FROM "::concat).toList());

    assertThat(session.type("mysql -h mysql-1 -Be '" + queries + "'"))
        .doesNotContain("ERROR:")
        .contains("ID\tUSER\tHOST\tDB\tCOMMAND\tTIME\tSTATE\tINFO", "ts\tserver_id");
    assertThat(session.type("man mysql")).contains(ServerTables.names());
  }
}

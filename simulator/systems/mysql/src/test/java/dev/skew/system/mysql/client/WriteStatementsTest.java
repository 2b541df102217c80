package dev.skew.system.mysql.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.system.mysql.MysqlTestSession;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WriteStatementsTest {

  private static final String WORKER =
      " FROM performance_schema.replication_applier_status_by_worker WHERE last_error_number > 0";

  private final MysqlTestSession session = new MysqlTestSession("");

  @AfterEach
  void close() {
    session.close();
  }

  @Test
  void anErrantRowStopsTheApplierUntilTheTransactionIsSkipped() {
    String insert = "INSERT INTO app.kv VALUES ('order-1', '%s')";
    assertThat(session.sql(1, insert.formatted("replica"))).startsWith("ERROR 1290");
    session.sql(
        1, "SET GLOBAL super_read_only = OFF; SET sql_log_bin = 0; " + insert.formatted("replica"));
    session.sql(0, insert.formatted("primary") + "; DO SLEEP(1)");
    assertThat(session.sql(0, insert.formatted("again")))
        .startsWith("ERROR 1062 (23000) at line 1");
    assertThat(session.errorLog(1))
        .containsSubsequence("Duplicate entry 'order-1'", "MY-001062", "MY-001756");
    String gtid = session.sql(1, "SELECT applying_transaction" + WORKER);

    assertThat(
            session.sql(
                1,
                "SET GLOBAL sql_replica_skip_counter = 1; SHOW WARNINGS; START REPLICA; DO SLEEP(1)"))
        .startsWith("Warning\t4016");
    assertThat(session.status(1)).contains("Last_SQL_Errno: 1062", "Coordinator stopped");
    String skip = "SET gtid_next = '" + gtid + "'; BEGIN; COMMIT; ";
    assertThat(session.sql(1, skip + "START REPLICA")).startsWith("ERROR 1837");
    session.sql(1, skip + "SET gtid_next = AUTOMATIC; START REPLICA; DO SLEEP(1)");

    assertThat(session.status(1)).contains("Replica_SQL_Running: Yes").doesNotContain("mysql-1:");
    assertThat(session.sql(1, "SELECT v FROM app.kv WHERE k = 'order-1'")).isEqualTo("replica");
  }

  @Test
  void anErrantWriteThatWouldChangeNothingIsRefused() {
    session.sql(0, "INSERT INTO kv VALUES ('a', 1); DO SLEEP(1)");

    assertThat(
            session.type("chaos mysql errant-write --op update --key a --value 1 --nodes mysql-1"))
        .contains("already has this value");
  }

  @Test
  void aRowCanBeReplacedUpdatedAndDeleted() {
    String read = "; DO SLEEP(1); SELECT v FROM app.kv WHERE k = 'a'";

    assertThat(session.sql(0, "REPLACE INTO kv VALUES ('a', 1)" + read)).isEqualTo("1");
    assertThat(
            session.sql(
                0,
                "INSERT INTO kv (k, v) VALUES ('a', 2) ON DUPLICATE KEY UPDATE v = VALUES(v)"
                    + read))
        .isEqualTo("2");
    assertThat(session.sql(0, "UPDATE app.kv SET v = 'x' WHERE k = 'a'" + read)).isEqualTo("x");
    assertThat(session.sql(0, "DELETE FROM app.kv WHERE k = 'a'" + read)).isEmpty();
  }

  @Test
  void unsupportedStatementsAreRejected() {
    for (String statement :
        new String[] {
          "DELETE FROM app.kv",
          "INSERT INTO app.kv VALUES ('a b', 'c')",
          "INSERT INTO app.kv VALUES ('--nodes', 'c')",
          "BEGIN",
          "SET gtid_next = 'mysql-0:900'; DELETE FROM app.kv WHERE k = 'a'",
          "SET gtid_next = 'other:1'",
          "ALTER TABLE app.kv DROP COLUMN v",
          "ALTER TABLE app.kv ADD INDEX i (v)"
        }) {
      assertThat(session.sql(0, statement)).as(statement).contains("not supported");
    }
  }

  @Test
  void theHeartbeatOfAFormerPrimaryAgesUntilItIsDeleted() {
    String ages =
        "promql 'mysql_heartbeat_now_timestamp_seconds - mysql_heartbeat_stored_timestamp_seconds > 20'";
    session.type("chaos replication promote --node mysql-1; sleep 45");
    assertThat(session.type(ages).lines())
        .hasSize(3)
        .allMatch(line -> line.contains("server_id=\"1\""));

    session.sql(1, "DELETE FROM heartbeat.heartbeat WHERE server_id <> @@server_id; DO SLEEP(16)");

    assertThat(session.sql(2, "SELECT server_id FROM heartbeat.heartbeat")).isEqualTo("2");
    assertThat(session.type(ages)).isEqualTo("no series");
  }

  @Test
  void alterTableWaitsForAnOpenTransactionAndBlocksReads() {
    String alter = "SET lock_wait_timeout = 2; ALTER TABLE app.kv ADD COLUMN note TEXT";
    assertThat(session.sql(0, alter)).isEmpty();
    session.type("chaos mysql metadata-lock --nodes mysql-0; sleep 3");

    assertThat(
            session.sql(
                0,
                "SELECT state FROM information_schema.processlist WHERE info LIKE 'ALTER%' OR info = 'app.kv'"))
        .isEqualTo("Waiting for table metadata lock");
    assertThat(session.sql(0, alter)).startsWith("ERROR 1205");
    assertThat(session.sql(0, "SET lock_wait_timeout = 1; SELECT count(*) FROM kv"))
        .startsWith("ERROR 1205");
    assertThat(session.sql(0, "SET lock_wait_timeout = 1; DELETE FROM kv WHERE k = 'a'"))
        .contains("only the global lock_wait_timeout");
    assertThat(session.sql(0, "SET GLOBAL lock_wait_timeout = 1; SELECT count(*) FROM kv"))
        .startsWith("ERROR 1205");
    assertThat(
            session.sql(
                0,
                "SELECT DISTINCT lock_type, lock_status FROM performance_schema.metadata_locks ORDER BY 1"))
        .isEqualTo(
            "EXCLUSIVE\tPENDING\nSHARED_READ\tGRANTED\nSHARED_UPGRADABLE\tGRANTED\nSHARED_WRITE\tPENDING");

    session.sql(
        0,
        session.sql(
            0,
            "SELECT DISTINCT sql_kill_blocking_connection FROM sys.schema_table_lock_waits"
                + " WHERE blocking_lock_type = 'SHARED_READ'"));

    assertThat(session.sql(0, "SELECT count(*) FROM kv")).isEqualTo("2");
  }
}

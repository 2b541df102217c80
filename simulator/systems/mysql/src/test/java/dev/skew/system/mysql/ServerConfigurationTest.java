package dev.skew.system.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.system.mysql.server.OptionFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerConfigurationTest {

  private static final String FILE = OptionFile.PATH;
  private static final String SOURCE =
      "SELECT @@max_connections, variable_source FROM performance_schema.variables_info"
          + " WHERE variable_name = 'max_connections'";

  @Test
  void persistedValuesOverrideTheOptionFileAndGlobalOnesAreLost() {
    try (MysqlTestSession session = new MysqlTestSession("")) {
      session.type("ssh mysql-1 'echo max-connections = 200 | sudo tee -a " + FILE + "'");
      assertThat(session.sql(1, SOURCE)).isEqualTo("151\tCOMPILED");
      assertThat(session.sql(1, "SET GLOBAL max_connections = 300; " + SOURCE))
          .isEqualTo("300\tDYNAMIC");
      session.restart(1);
      assertThat(session.sql(1, "SET PERSIST_ONLY max_connections = 400; " + SOURCE))
          .isEqualTo("200\tGLOBAL");
      session.restart(1);
      assertThat(session.sql(1, SOURCE)).isEqualTo("400\tPERSISTED");
      assertThat(session.type("ssh mysql-1 sudo cat /var/lib/mysql/mysqld-auto.cnf"))
          .contains("\"max_connections\": {\"Value\": \"400\"");

      assertThat(
              session.sql(1, "RESET PERSIST; SELECT * FROM performance_schema.persisted_variables"))
          .isEmpty();
      assertThat(session.sql(1, "RESET PERSIST max_connections")).startsWith("ERROR 3615");
    }
  }

  @Test
  void theOptionFileDecidesWhetherAServerStartsWritable() {
    try (MysqlTestSession session = new MysqlTestSession("")) {
      session.type("ssh mysql-1 sudo sed -i /read_only/d " + FILE);
      session.restart(1);

      assertThat(session.sql(1, "SELECT @@read_only")).isEqualTo("0");
      assertThat(session.type("ssh mysql-1 'echo sync_binlog=0 | sudo tee -a " + FILE + "'"))
          .contains("cannot set sync_binlog");
      assertThat(session.type("ssh mysql-1 sudo sed -i /server_id/d " + FILE))
          .contains("must keep");
    }
  }

  @Test
  void aChannelThatWasResetNeedsItsUserAgain() {
    try (MysqlTestSession session = new MysqlTestSession("")) {
      String change = "STOP REPLICA; CHANGE REPLICATION SOURCE TO %s; START REPLICA; DO SLEEP(1)";
      session.sql(
          2, "STOP REPLICA; RESET REPLICA ALL; " + change.formatted("SOURCE_HOST = 'mysql-0'"));
      assertThat(session.status(2))
          .contains("Last_IO_Errno: 13117", "Source_User: \n", "Read_Source_Log_Pos: 4\n");

      session.sql(
          2,
          change.formatted(
              "SOURCE_USER = 'repl', SOURCE_PASSWORD = 'a b', SOURCE_AUTO_POSITION = 1, SOURCE_CONNECT_RETRY = 5"));

      assertThat(session.status(2)).contains("Replica_IO_Running: Yes", "Connect_Retry: 5\n");
      assertThat(session.sql(2, change.formatted("SOURCE_LOG_POS = 4"))).startsWith("ERROR 1776");
      assertThat(session.sql(2, change.formatted("SOURCE_RETRY_COUNT = 3")))
          .contains("not supported");
    }
  }

  @Test
  void semiSyncHasVariablesAndSeriesOnceItsPluginIsInstalled() {
    try (MysqlTestSession session = new MysqlTestSession("")) {
      String enable =
          "SET GLOBAL rpl_semi_sync_source_enabled = 1, rpl_semi_sync_source_timeout = 500";
      assertThat(session.sql(0, enable)).startsWith("ERROR 1193");

      session.sql(0, "INSTALL PLUGIN rpl_semi_sync_source SONAME 'semisync_source.so'; " + enable);
      session.type("sleep 16");

      assertThat(session.sql(0, "SHOW STATUS LIKE 'Rpl_semi_sync_source_%'").lines())
          .hasSize(14)
          .contains("Rpl_semi_sync_source_status\tOFF", "Rpl_semi_sync_source_no_times\t1");
      assertThat(session.type("promql mysql_global_status_rpl_semi_sync_source_status"))
          .matches(".*mysql-0.* => 0");
      assertThat(session.errorLog(0)).contains("[Warning] [MY-011153]");
    }
  }

  @ParameterizedTest
  @CsvSource({"5, 1, ON", "6, 0, OFF"})
  void aReplicaThatConnectsBeforeItsSourceHasThePluginStaysAsynchronous(
      int model, int clients, String status) {
    String reconnect = "STOP REPLICA IO_THREAD; START REPLICA IO_THREAD";
    String clientsQuery = "SHOW STATUS LIKE 'Rpl_semi_sync_source_clients'";
    String statusQuery = "SHOW STATUS LIKE 'Rpl_semi_sync_replica_status'";
    try (MysqlTestSession session = new MysqlTestSession("model: " + model)) {
      session.sql(1, "SET GLOBAL super_read_only = OFF");
      session.sql(1, "INSTALL PLUGIN rpl_semi_sync_replica SONAME 'semisync_replica.so'");
      session.sql(1, "SET GLOBAL rpl_semi_sync_replica_enabled = ON; " + reconnect);
      session.type("sleep 1");
      session.sql(0, "INSTALL PLUGIN rpl_semi_sync_source SONAME 'semisync_source.so'");
      assertThat(session.sql(0, clientsQuery)).endsWith("\t" + clients);
      assertThat(session.sql(1, statusQuery)).endsWith("\t" + status);

      session.sql(1, reconnect);
      session.type("sleep 1");

      assertThat(session.sql(0, clientsQuery)).endsWith("\t1");
      assertThat(session.sql(1, statusQuery)).endsWith("\tON");
    }
  }

  @Test
  void aFullDiskBlocksPurgeUntilAFileIsDeleted() {
    try (MysqlTestSession session = new MysqlTestSession("")) {
      session.sql(0, "FLUSH LOGS; FLUSH LOGS");
      session.type("chaos node disk --fault full --nodes mysql-0; sleep 2");

      assertThat(
              session.type(
                  "timeout 3 mysql -h mysql-0 -e 'PURGE BINARY LOGS BEFORE NOW()'; echo $?"))
          .isEqualTo("124");
      assertThat(session.sql(0, "SET PERSIST max_connections = 9")).startsWith("ERROR 3549");
      assertThat(session.errorLog(0)).contains("Disk is full writing './binlog.000003'");
      assertThat(session.type("ssh mysql-0 sudo rm /var/lib/mysql/binlog.000002"))
          .contains("only the oldest");
      assertThat(
              session.type(
                  "ssh mysql-0 'sudo rm /var/lib/mysql/binlog.000001; sudo ls /var/lib/mysql'"))
          .contains("binlog.000002")
          .doesNotContain("binlog.000001");
    }
  }

  @Test
  void model2KeepsItsManagedConfiguration() {
    try (MysqlTestSession session = new MysqlTestSession("model: 2")) {
      session.sql(0, "SET GLOBAL super_read_only = ON");
      session.restart(0);

      assertThat(session.sql(0, "SELECT @@read_only, CONNECTION_ID()")).isEqualTo("1\t5");
      assertThat(session.sql(0, "SET PERSIST max_connections = 9")).contains("not supported");
      assertThat(session.sql(0, "SELECT * FROM heartbeat.heartbeat")).contains("not supported");
    }
  }
}

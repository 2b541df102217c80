package dev.skew.system.mysql.client;

import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.system.mysql.server.OptionFile;
import dev.skew.system.mysql.server.ServerConfig;
import dev.skew.world.replica.ServerVariable;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The client programs of MySQL. */
public final class MysqlTools {

  private static final String MYSQL =
      """
      mysql [-h NODE] [-N] [-s] [-B] [-t] [-E] [-f] -e 'STATEMENT; ...'    or statements on standard input
      mysql -h NODE -e 'SHOW REPLICA STATUS\\G'     without -h, a summary of all replicas
      mysql -h NODE -e 'SHOW REPLICAS'
      mysql -h NODE -e 'SHOW MASTER STATUS'        from 8.4, SHOW BINARY LOG STATUS
      mysql -h NODE -Nse 'SELECT @@gtid_executed'  VERSION(), NOW(), GTID_SUBSET(A, B), GTID_SUBTRACT(A, B)
      mysql -h NODE -e "SELECT WAIT_FOR_EXECUTED_GTID_SET('mysql-0:1-90', 30)"
      mysql -h NODE -e 'START REPLICA'             START|STOP REPLICA [SQL_THREAD|IO_THREAD]
      mysql -h NODE -e 'RESET REPLICA ALL'
      mysql -h NODE -e "CHANGE REPLICATION SOURCE TO SOURCE_HOST='mysql-1', SOURCE_USER='repl', SOURCE_PASSWORD='secret', SOURCE_AUTO_POSITION=1, GET_SOURCE_PUBLIC_KEY=1"
      mysql -h NODE -e 'CHANGE REPLICATION SOURCE TO SOURCE_DELAY=0'    or SOURCE_SSL, SOURCE_CONNECT_RETRY, SOURCE_LOG_FILE, SOURCE_LOG_POS
      mysql -h NODE -e 'SET GLOBAL read_only = OFF'    or super_read_only, max_connections ...; lost at a restart
      mysql -h NODE -e 'SET PERSIST super_read_only = ON'    or PERSIST_ONLY; RESET PERSIST [NAME]
      mysql -h NODE -e "SET gtid_next = 'mysql-0:91'; BEGIN; COMMIT; SET gtid_next = 'AUTOMATIC'"
      mysql -h NODE -e "INSERT INTO app.kv VALUES ('key-1', 'a')"    or REPLACE; UPDATE or DELETE ... WHERE k = 'key-1'
      mysql -h NODE -e "SET sql_log_bin = 0; DELETE FROM app.kv WHERE k = 'key-1'"
      mysql -h NODE -e 'DELETE FROM heartbeat.heartbeat WHERE server_id <> @@server_id'
      mysql -h NODE -e 'SET lock_wait_timeout = 5; ALTER TABLE app.kv ADD COLUMN note TEXT'
      mysql -h NODE -e "INSTALL PLUGIN rpl_semi_sync_source SONAME 'semisync_source.so'"    or _replica; UNINSTALL PLUGIN, SHOW PLUGINS
      mysql -h NODE -e "SET GLOBAL clone_valid_donor_list = 'mysql-0:3306'"
      mysql -h NODE -e "CLONE INSTANCE FROM 'repl'@'mysql-0':3306 IDENTIFIED BY 'secret'"
      mysql -h NODE -e 'SHOW PROCESSLIST'
      mysql -h NODE -e 'SHOW ENGINE INNODB STATUS\\G'
      mysql -h NODE -e 'KILL 42'                   KILL [CONNECTION|QUERY] ID
      mysql -h NODE -e 'ALTER USER reports ACCOUNT LOCK'    or UNLOCK
      mysql -h NODE -e 'SHOW BINARY LOGS'          or FLUSH BINARY LOGS
      mysql -h NODE -e "PURGE BINARY LOGS TO 'binlog.000007'"    or BEFORE NOW() - INTERVAL 1 HOUR
      mysql -h NODE -e "SHOW GLOBAL STATUS LIKE 'Threads%'"    or VARIABLES
      mysql -h NODE -e 'STOP REPLICA; SHOW WARNINGS'    or --show-warnings
      mysql -h NODE -e 'SELECT * FROM sys.innodb_lock_waits\\G'
      """
          + "\nTables, some with only part of their columns:\n  "
          + String.join("\n  ", ServerTables.names())
          + "\n\nAt each start, a server reads "
          + OptionFile.PATH
          + ", and then the values of SET PERSIST.\nBoth can set:\n  "
          + Stream.of(ServerVariable.values())
              .map(ServerVariable::label)
              .collect(Collectors.joining("\n  "))
          + "\n";

  private static final String ADMIN =
      """
      mysqladmin [-h NODE] ping|status|version|processlist|extended-status|variables
      mysqladmin [-h NODE] flush-logs|start-replica|stop-replica
      mysqladmin [-h NODE] kill ID,...
      """;

  private MysqlTools() {}

  public static List<ToolSpec> all() {
    return List.of(
        new ToolSpec(
                "mysql",
                "run SQL, and inspect and administer MySQL servers",
                MYSQL,
                ServerConfig.ROLE,
                MysqlTools::client)
            .completing(MysqlClient.OPTIONS),
        new ToolSpec(
                "mysqladmin",
                "check and administer a MySQL server",
                ADMIN,
                ServerConfig.ROLE,
                shell -> new MysqlAdminClient(shell.hosts(), client(shell)))
            .completing(MysqlAdminClient.OPTIONS));
  }

  private static MysqlClient client(ToolSpec.Session shell) {
    return new MysqlClient(shell.hosts(), shell.queries());
  }
}

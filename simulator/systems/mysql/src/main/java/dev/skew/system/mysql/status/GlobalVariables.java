package dev.skew.system.mysql.status;

import dev.skew.kernel.SimTime;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.system.mysql.server.ServerConfig;
import dev.skew.system.mysql.server.ServerReport;
import dev.skew.system.mysql.server.ServerResources;
import dev.skew.world.replica.ServerVariable;
import dev.skew.world.replica.ServerView;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code SHOW GLOBAL VARIABLES}; variables without a scenario setting have MySQL's default. */
public final class GlobalVariables {

  static final long TABLE_OPEN_CACHE = 4_000;

  /** The variables that exist without a plugin. */
  public static final List<StatusField> ALL =
      Stream.of(sessions(), replication(), storage(), identity()).flatMap(List::stream).toList();

  private static final List<StatusField> OF_SOURCE_PLUGIN =
      List.of(
          of(ServerVariable.RPL_SEMI_SYNC_SOURCE_ENABLED, "Whether commits wait for a replica."),
          of(ServerVariable.RPL_SEMI_SYNC_SOURCE_TIMEOUT, "Milliseconds that a commit waits."),
          of("rpl_semi_sync_source_wait_for_replica_count", "Replicas to wait for.", r -> 1),
          of(
              "rpl_semi_sync_source_wait_no_replica",
              "Whether commits wait while no replica is connected.",
              r -> "ON"),
          StatusField.text("rpl_semi_sync_source_wait_point", r -> "AFTER_SYNC"));

  private static final List<StatusField> OF_REPLICA_PLUGIN =
      List.of(
          of(
              ServerVariable.RPL_SEMI_SYNC_REPLICA_ENABLED,
              "Whether the I/O thread acknowledges transactions, from its next start."));

  public static final PluginStatusFields FIELDS =
      new PluginStatusFields(ALL, OF_SOURCE_PLUGIN, OF_REPLICA_PLUGIN);

  private GlobalVariables() {}

  public static boolean exists(ServerVariable variable, ServerView view) {
    return variable.plugin().map(view::hasPlugin).orElse(true);
  }

  private static List<StatusField> sessions() {
    return List.of(
        of("max_connections", "Connection limit.", GlobalVariables::maxConnections),
        of(ServerVariable.WAIT_TIMEOUT, "Seconds after which an idle connection is closed."),
        of(
            ServerVariable.INNODB_LOCK_WAIT_TIMEOUT,
            "Seconds that a statement waits for a row lock."),
        of(ServerVariable.LONG_QUERY_TIME, "Seconds after which a statement counts as slow."),
        of(
            "thread_cache_size",
            "Threads kept for reuse.",
            r -> r.view().settings().server().threadCacheSize()),
        of("table_open_cache", "Table instances kept open.", r -> TABLE_OPEN_CACHE),
        of("table_definition_cache", "Table definitions kept in memory.", r -> 2_000),
        of("open_files_limit", "File descriptor limit.", r -> r.config().maxFiles()));
  }

  private static List<StatusField> replication() {
    return List.of(
        of("read_only", "Whether the server is read-only.", r -> onOff(r.node().isReadOnly())),
        of(
            "super_read_only",
            "Whether it is read-only for administrators too.",
            r -> onOff(r.view().isSuperReadOnly())),
        of("server_id", "Server ID.", r -> ServerConfig.serverId(r.node().self())),
        of("log_bin", "Whether the binary log is enabled.", r -> "ON"),
        of("log_replica_updates", "Whether applied transactions are logged.", r -> "ON"),
        of("gtid_mode", "Whether transactions have GTIDs.", r -> "ON"),
        of("relay_log_recovery", "Whether the relay log is discarded at startup.", r -> "ON"),
        of("sync_binlog", "Commits between syncs of the binary log.", r -> 1),
        of(
            "max_binlog_size",
            "Bytes at which the binary log rotates.",
            r -> r.view().settings().log().fileBytes()),
        of(ServerVariable.BINLOG_EXPIRE_LOGS_SECONDS, "Binary log retention; 0 for no expiry."),
        of(
            "replica_net_timeout",
            "Seconds of silence after which a replica reconnects.",
            r -> r.view().settings().connection().netTimeoutNanos() / SimTime.SECOND));
  }

  private static List<StatusField> storage() {
    return List.of(
        of(
            "innodb_buffer_pool_size",
            "Buffer pool size in bytes.",
            r -> r.config().settings().bufferPoolBytes()),
        of("innodb_page_size", "Page size in bytes.", r -> ServerResources.PAGE_BYTES),
        of(
            "innodb_log_buffer_size",
            "Redo log buffer size in bytes.",
            r -> (r.config().isAtLeast84() ? 64 : 16) << 20),
        of("innodb_redo_log_capacity", "Redo log size in bytes.", r -> ServerResources.REDO_BYTES),
        of("innodb_flush_log_at_trx_commit", "1 if each commit is synced.", r -> 1),
        of("key_buffer_size", "MyISAM key buffer size in bytes.", r -> 8 << 20));
  }

  private static List<StatusField> identity() {
    return List.of(
        StatusField.text("version", r -> r.config().versionText()),
        StatusField.text(
            "lock_wait_timeout", r -> (long) r.view().variable(ServerVariable.LOCK_WAIT_TIMEOUT)),
        StatusField.text("port", r -> 3306),
        StatusField.text("datadir", r -> "/var/lib/mysql/"),
        StatusField.text("binlog_format", r -> "ROW"),
        StatusField.text("clone_valid_donor_list", r -> r.view().donors()),
        StatusField.text("clone_max_data_bandwidth", r -> ServerConfig.CLONE_MIB_PER_SECOND),
        StatusField.text("hostname", r -> r.node().self().name()),
        StatusField.text("server_uuid", r -> r.node().self().name()),
        StatusField.text("gtid_executed", r -> ReplicaColumns.text(r.node().executed())),
        StatusField.text("gtid_purged", r -> ReplicaColumns.text(r.node().purged())));
  }

  /** A server without a limit shows the highest that MySQL accepts. */
  private static long maxConnections(ServerReport report) {
    long limit = (long) report.view().variable(ServerVariable.MAX_CONNECTIONS);
    return limit == 0 ? ServerVariable.MAX_CONNECTIONS.max() : limit;
  }

  private static String onOff(boolean isOn) {
    return isOn ? "ON" : "OFF";
  }

  private static StatusField of(ServerVariable variable, String help) {
    return of(
        variable.label(),
        help,
        report -> {
          double value = report.view().variable(variable);
          if (variable.isSwitch()) {
            return onOff(value != 0);
          }
          return value == Math.rint(value) ? (Object) (long) value : (Object) value;
        });
  }

  private static StatusField of(
      String name, String help, Function<ServerReport, @Nullable Object> value) {
    return new StatusField(
        name, Metric.gauge("mysql_global_variables_" + name, help), Labels.EMPTY, value);
  }
}

package dev.skew.system.mysql.status;

import static dev.skew.world.replica.ServerCounter.ABORTED_CLIENTS;
import static dev.skew.world.replica.ServerCounter.APPLIED_DELETES;
import static dev.skew.world.replica.ServerCounter.APPLIED_INSERTS;
import static dev.skew.world.replica.ServerCounter.APPLIED_UPDATES;
import static dev.skew.world.replica.ServerCounter.BYTES_RECEIVED;
import static dev.skew.world.replica.ServerCounter.BYTES_SENT;
import static dev.skew.world.replica.ServerCounter.CONNECTS;
import static dev.skew.world.replica.ServerCounter.CONNECTS_LOCKED;
import static dev.skew.world.replica.ServerCounter.CONNECTS_OVER_LIMIT;
import static dev.skew.world.replica.ServerCounter.DELETES;
import static dev.skew.world.replica.ServerCounter.INSERTS;
import static dev.skew.world.replica.ServerCounter.LOCK_WAITS;
import static dev.skew.world.replica.ServerCounter.LOCK_WAIT_MILLIS;
import static dev.skew.world.replica.ServerCounter.LOOKUPS;
import static dev.skew.world.replica.ServerCounter.MAX_LOCK_WAIT_MILLIS;
import static dev.skew.world.replica.ServerCounter.MAX_RUNNING_STATEMENTS;
import static dev.skew.world.replica.ServerCounter.MAX_USED_CONNECTIONS;
import static dev.skew.world.replica.ServerCounter.READ_ONLY_COMMITS;
import static dev.skew.world.replica.ServerCounter.REDO_BYTES;
import static dev.skew.world.replica.ServerCounter.ROLLBACKS;
import static dev.skew.world.replica.ServerCounter.ROWS_DELETED;
import static dev.skew.world.replica.ServerCounter.ROWS_INSERTED;
import static dev.skew.world.replica.ServerCounter.ROWS_READ;
import static dev.skew.world.replica.ServerCounter.ROWS_UPDATED;
import static dev.skew.world.replica.ServerCounter.SELECTS;
import static dev.skew.world.replica.ServerCounter.SEMI_SYNC_NET_WAITS;
import static dev.skew.world.replica.ServerCounter.SEMI_SYNC_NO_TIMES;
import static dev.skew.world.replica.ServerCounter.SEMI_SYNC_NO_TX;
import static dev.skew.world.replica.ServerCounter.SEMI_SYNC_TX_WAITS;
import static dev.skew.world.replica.ServerCounter.SEMI_SYNC_TX_WAIT_MICROS;
import static dev.skew.world.replica.ServerCounter.SEMI_SYNC_YES_TX;
import static dev.skew.world.replica.ServerCounter.SLOW_QUERIES;
import static dev.skew.world.replica.ServerCounter.THREADS_CREATED;
import static dev.skew.world.replica.ServerCounter.UPDATES;

import dev.skew.kernel.SimTime;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.system.mysql.server.ServerReport;
import dev.skew.system.mysql.server.ServerResources;
import dev.skew.world.replica.ServerCounter;
import dev.skew.world.replica.ServerThread.State;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * {@code SHOW GLOBAL STATUS}, with the per-statement counts of MySQL 8.0 and 8.4 for one row by
 * primary key and the binary log on. The querying session counts as one running thread.
 */
public final class GlobalStatus {

  private static final String PREFIX = "mysql_global_status_";

  private static final Family COMMANDS =
      new Family(
          "Com_",
          Metric.counter(PREFIX + "commands_total", "Total number of statements by command."),
          "command");
  private static final Family HANDLERS =
      new Family(
          "Handler_",
          Metric.counter(PREFIX + "handlers_total", "Total number of storage engine calls."),
          "handler");
  private static final Family ROWS =
      new Family(
          "Innodb_rows_",
          Metric.counter(PREFIX + "innodb_row_ops_total", "Total number of row operations."),
          "operation");
  private static final Family ERRORS =
      new Family(
          "Connection_errors_",
          Metric.counter(PREFIX + "connection_errors_total", "Total number of connection errors."),
          "error");
  private static final Family PAGES =
      new Family(
          "Innodb_buffer_pool_pages_",
          Metric.gauge(PREFIX + "buffer_pool_pages", "Buffer pool pages by state."),
          "state");

  /** The counters that exist without a plugin. */
  public static final List<StatusField> ALL =
      Stream.of(connections(), statements(), handlers(), tables(), innodb(), locks())
          .flatMap(List::stream)
          .toList();

  public static final PluginStatusFields FIELDS =
      new PluginStatusFields(
          ALL,
          semiSyncSource(),
          List.of(
              flag(
                  "Rpl_semi_sync_replica_status",
                  "Whether the I/O thread acknowledges transactions.",
                  r -> r.view().semiSync().isReplicaOn())));

  /** Counters with a common prefix, which the exporter turns into one metric with a label. */
  private record Family(String prefix, Metric metric, String label) {

    StatusField of(String member, ToLongFunction<ServerReport> value) {
      return new StatusField(prefix + member, metric, Labels.of(label, member), value::applyAsLong);
    }
  }

  private GlobalStatus() {}

  private static List<StatusField> connections() {
    return List.of(
        of(
            "Uptime",
            "Seconds since the server started.",
            r -> r.view().uptimeNanos() / SimTime.SECOND),
        of("Connections", "Connection attempts.", sum(CONNECTS)),
        of(
            "Aborted_connects",
            "Failed connection attempts.",
            sum(CONNECTS_OVER_LIMIT, CONNECTS_LOCKED, ServerCounter.CONNECTS_ABORTED)),
        of("Locked_connects", "Attempts to use a locked account.", sum(CONNECTS_LOCKED)),
        ERRORS.of("max_connections", sum(CONNECTS_OVER_LIMIT)),
        of(
            "Aborted_clients",
            "Connections that were killed, abandoned or timed out.",
            sum(ABORTED_CLIENTS)),
        of(
            "Max_used_connections",
            "Most connections open at once.",
            r -> r.sum(MAX_USED_CONNECTIONS) + 1),
        of("Threads_connected", "Open connections.", r -> r.view().connections() + 1L),
        of(
            "Threads_running",
            "Connections that are not sleeping, and the event scheduler.",
            r ->
                r.view().connections()
                    - r.threadsIn(State.SLEEPING)
                    + (ProcessList.hasBackgroundThreads(r) ? 2 : 1)),
        of("Threads_cached", "Threads in the thread cache.", r -> r.view().cachedThreads()),
        of("Threads_created", "Threads created for connections.", sum(THREADS_CREATED)),
        of("Bytes_received", "Bytes received from clients and servers.", sum(BYTES_RECEIVED)),
        of("Bytes_sent", "Bytes sent to clients and servers.", sum(BYTES_SENT)));
  }

  /** Clients use autocommit. Only the applier runs BEGIN and COMMIT. */
  private static List<StatusField> statements() {
    return List.of(
        of("Questions", "Statements from clients.", GlobalStatus::questions),
        of(
            "Queries",
            "Statements, including those of the applier.",
            r -> questions(r) + 2 * applied(r)),
        of("Slow_queries", "Statements that took longer than long_query_time.", sum(SLOW_QUERIES)),
        of("Binlog_cache_use", "Transactions written to the binary log.", GlobalStatus::logged),
        COMMANDS.of("select", sum(SELECTS)),
        COMMANDS.of("insert", sum(INSERTS, APPLIED_INSERTS)),
        COMMANDS.of("update", sum(UPDATES, APPLIED_UPDATES)),
        COMMANDS.of("delete", sum(DELETES, APPLIED_DELETES)),
        COMMANDS.of("begin", GlobalStatus::applied),
        COMMANDS.of("commit", GlobalStatus::applied));
  }

  /** The applier also updates its position in a system table with each transaction. */
  private static List<StatusField> handlers() {
    return List.of(
        HANDLERS.of("write", sum(ROWS_INSERTED, APPLIED_INSERTS)),
        HANDLERS.of("update", r -> r.sum(ROWS_UPDATED, APPLIED_UPDATES) + applied(r)),
        HANDLERS.of("delete", sum(ROWS_DELETED, APPLIED_DELETES)),
        HANDLERS.of(
            "read_key", r -> r.sum(LOOKUPS, APPLIED_UPDATES, APPLIED_DELETES) + 2 * applied(r)),
        HANDLERS.of("read_rnd", sum(APPLIED_UPDATES, APPLIED_DELETES)),
        HANDLERS.of("external_lock", r -> 2 * questions(r) + 6 * applied(r)),
        HANDLERS.of("prepare", r -> 2 * logged(r) + 2 * applied(r)),
        HANDLERS.of("commit", r -> r.sum(READ_ONLY_COMMITS) + 2 * logged(r) + 4 * applied(r)),
        HANDLERS.of("rollback", sum(ROLLBACKS)));
  }

  private static List<StatusField> tables() {
    return List.of(
        of(
            "Open_tables",
            "Open table instances.",
            r -> Math.min(r.sum(MAX_RUNNING_STATEMENTS), GlobalVariables.TABLE_OPEN_CACHE)),
        of("Opened_tables", "Table instances opened.", sum(MAX_RUNNING_STATEMENTS)),
        of(
            "Table_open_cache_misses",
            "Statements that opened a table instance.",
            sum(MAX_RUNNING_STATEMENTS)),
        of(
            "Table_open_cache_hits",
            "Statements that reused a table instance.",
            r -> questions(r) - r.sum(MAX_RUNNING_STATEMENTS) + 3 * applied(r)),
        of("Open_files", "Open binary and relay log files.", ServerResources::openLogFiles));
  }

  private static List<StatusField> innodb() {
    return List.of(
        ROWS.of("read", sum(ROWS_READ, APPLIED_UPDATES, APPLIED_DELETES)),
        ROWS.of("inserted", sum(ROWS_INSERTED, APPLIED_INSERTS)),
        ROWS.of("updated", sum(ROWS_UPDATED, APPLIED_UPDATES)),
        ROWS.of("deleted", sum(ROWS_DELETED, APPLIED_DELETES)),
        PAGES.of("data", GlobalStatus::cachedPages),
        PAGES.of(
            "free",
            r ->
                r.config().settings().bufferPoolBytes() / ServerResources.PAGE_BYTES
                    - cachedPages(r)),
        of(
            "Innodb_buffer_pool_bytes_data",
            "Bytes of data in the buffer pool.",
            r -> cachedPages(r) * ServerResources.PAGE_BYTES),
        of("Innodb_page_size", "Page size in bytes.", r -> ServerResources.PAGE_BYTES),
        of(
            "Innodb_num_open_files",
            "Files that InnoDB holds open.",
            r -> ServerResources.INNODB_FILES),
        of("Innodb_log_writes", "Writes to the redo log.", GlobalStatus::logged),
        of("Innodb_os_log_fsyncs", "Syncs of the redo log.", GlobalStatus::logged),
        of("Innodb_os_log_written", "Bytes written to the redo log.", sum(REDO_BYTES)),
        of(
            "Innodb_os_log_pending_fsyncs",
            "Log syncs in progress.",
            r -> r.view().isSyncing() && !FullDisk.blocksLog(r) ? 1 : 0));
  }

  private static List<StatusField> locks() {
    return List.of(
        of(
            "Innodb_row_lock_current_waits",
            "Statements waiting for a row lock.",
            r -> r.view().lockWaits().size()),
        of("Innodb_row_lock_waits", "Row lock waits that have begun.", sum(LOCK_WAITS)),
        of(
            "Innodb_row_lock_time",
            "Milliseconds of row lock waits that have ended.",
            sum(LOCK_WAIT_MILLIS)),
        of(
            "Innodb_row_lock_time_avg",
            "Mean row lock wait in milliseconds.",
            r -> r.sum(LOCK_WAIT_MILLIS) / Math.max(1, r.sum(LOCK_WAITS))),
        of(
            "Innodb_row_lock_time_max",
            "Longest row lock wait in milliseconds.",
            sum(MAX_LOCK_WAIT_MILLIS)));
  }

  private static List<StatusField> semiSyncSource() {
    String prefix = "Rpl_semi_sync_source_";
    return List.of(
        flag(
            prefix + "status",
            "Whether commits wait for a replica; 0 after a timeout.",
            r -> r.view().semiSync().isSourceOn()),
        of(prefix + "clients", "Semi-synchronous replicas.", r -> r.view().semiSync().clients()),
        of(
            prefix + "wait_sessions",
            "Sessions waiting for an acknowledgment.",
            r -> r.view().semiSync().waitSessions()),
        of(prefix + "yes_tx", "Commits that were acknowledged.", sum(SEMI_SYNC_YES_TX)),
        of(prefix + "no_tx", "Commits that were not acknowledged.", sum(SEMI_SYNC_NO_TX)),
        of(prefix + "no_times", "Fallbacks to asynchronous replication.", sum(SEMI_SYNC_NO_TIMES)),
        of(prefix + "net_waits", "Acknowledgments requested.", sum(SEMI_SYNC_NET_WAITS)),
        of(prefix + "net_wait_time", "Deprecated; always 0.", r -> 0),
        of(prefix + "net_avg_wait_time", "Deprecated; always 0.", r -> 0),
        of(prefix + "tx_waits", "Waits for an acknowledgment.", sum(SEMI_SYNC_TX_WAITS)),
        of(prefix + "tx_wait_time", "Microseconds of those waits.", sum(SEMI_SYNC_TX_WAIT_MICROS)),
        of(
            prefix + "tx_avg_wait_time",
            "Mean wait in microseconds.",
            r -> r.sum(SEMI_SYNC_TX_WAIT_MICROS) / Math.max(1, r.sum(SEMI_SYNC_TX_WAITS))),
        of(prefix + "timefunc_failures", "Failed reads of the clock; always 0.", r -> 0),
        of(prefix + "wait_pos_backtraverse", "Waits that began out of order; always 0.", r -> 0));
  }

  private static StatusField flag(String name, String help, Predicate<ServerReport> isOn) {
    return new StatusField(
        name, metric(name, help), Labels.EMPTY, r -> isOn.test(r) ? "ON" : "OFF");
  }

  private static Metric metric(String name, String help) {
    return Metric.untyped(PREFIX + name.toLowerCase(Locale.ROOT), help);
  }

  private static StatusField of(String name, String help, ToLongFunction<ServerReport> value) {
    return new StatusField(name, metric(name, help), Labels.EMPTY, value::applyAsLong);
  }

  private static ToLongFunction<ServerReport> sum(ServerCounter... counters) {
    return report -> report.sum(counters);
  }

  private static long questions(ServerReport report) {
    return report.sum(SELECTS, INSERTS, UPDATES, DELETES);
  }

  private static long applied(ServerReport report) {
    return report.sum(APPLIED_INSERTS, APPLIED_UPDATES, APPLIED_DELETES);
  }

  private static long logged(ServerReport report) {
    return report.sum(ROWS_INSERTED, ROWS_UPDATED, ROWS_DELETED) + applied(report);
  }

  private static long cachedPages(ServerReport report) {
    return ServerResources.cachedPages(report.config(), report.view());
  }
}

package dev.skew.system.mysql;

import static dev.skew.system.mysql.ShowStatements.row;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Dates;
import dev.skew.world.kv.Operation;
import dev.skew.world.replica.ServerThread;
import dev.skew.world.replica.ServerView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A result set, such as the contents of a table in which a server lists its threads. */
record SystemTable(List<String> columns, List<List<@Nullable Object>> rows) {

  static final Pattern NAMES =
      Pattern.compile(
          "\\b(?:(?:information|performance)_schema\\.processlist|information_schema\\.innodb_trx|sys\\.innodb_lock_waits|(?:app\\.|(?<=from\\s))kv"
              + "|performance_schema\\.(?:clone_status|global_(?:status|variables)|replication_(?:connection_status|applier_status_by_worker)))\\b",
          Pattern.CASE_INSENSITIVE);

  /** A query carries the rows of its tables, so their number is limited. */
  private static final int MAX_ROWS = 20_000;

  /** Rewrites a query so that it carries the tables that it names, for the shell's SQL engine. */
  static String inline(OwnSession own, ServerReport server, SelectList values) {
    String query = new SqlDialect(values).translate(own.statement());
    return NAMES
        .matcher(query)
        .results()
        .map(name -> withoutSchema(name.group()))
        .distinct()
        .map(name -> name + named(name, own, server, values.wallNanos()).definition())
        .collect(
            Collectors.joining(
                ", ",
                "WITH ",
                "\n" + NAMES.matcher(query).replaceAll(name -> withoutSchema(name.group()))));
  }

  private static SystemTable named(
      String name, OwnSession own, ServerReport server, long wallNanos) {
    return switch (name) {
      case "processlist" -> processList(own, server);
      case "innodb_trx" -> transactions(server, wallNanos);
      case "innodb_lock_waits" -> lockWaits(server);
      case "kv" -> data(server);
      default -> PerformanceSchema.table(name, server);
    };
  }

  private static SystemTable data(ServerReport server) {
    Map<String, String> rows = new TreeMap<>(server.node().rows());
    if (rows.size() > MAX_ROWS) {
      throw StatementException.unsupported("app.kv can be queried up to " + MAX_ROWS + " rows");
    }
    return new SystemTable(
        List.of("k", "v"),
        rows.entrySet().stream().map(each -> row(each.getKey(), each.getValue())).toList());
  }

  private static String withoutSchema(String table) {
    return table.substring(table.indexOf('.') + 1).toLowerCase(Locale.ROOT);
  }

  static SystemTable processList(OwnSession own, ServerReport server) {
    return new SystemTable(
        List.of("Id", "User", "Host", "db", "Command", "Time", "State", "Info"),
        Stream.concat(
                server.threads().stream()
                    .map(
                        each ->
                            row(
                                each.id(),
                                each.user(),
                                each.host(),
                                usesDatabase(each) ? "app" : null,
                                each.state().command(),
                                each.nanos() / SimTime.SECOND,
                                each.state().text(),
                                sql(each.statement(), server))),
                Stream.of(own.row()))
            .toList());
  }

  private static boolean usesDatabase(ServerThread thread) {
    return !thread.host().isEmpty() && thread.state() != ServerThread.State.DUMPING;
  }

  private static SystemTable transactions(ServerReport server, long wallNanos) {
    ServerView view = server.view();
    Map<Long, String> statements = statements(server);
    List<List<@Nullable Object>> rows = new ArrayList<>();
    view.lockHolder()
        .ifPresent(
            holder ->
                rows.add(
                    row(
                        transactionId(server, holder.nanos()),
                        "RUNNING",
                        Dates.format(wallNanos - holder.nanos(), "%F %T"),
                        null,
                        holder.id(),
                        null,
                        view.lockedRows())));
    for (ServerView.LockWait wait : view.lockWaits()) {
      String started = Dates.format(wallNanos - wait.nanos(), "%F %T");
      rows.add(
          row(
              transactionId(server, wait.nanos()),
              "LOCK WAIT",
              started,
              started,
              wait.thread(),
              statements.get(wait.thread()),
              1));
    }
    return new SystemTable(
        List.of(
            "trx_id",
            "trx_state",
            "trx_started",
            "trx_wait_started",
            "trx_mysql_thread_id",
            "trx_query",
            "trx_rows_locked"),
        rows);
  }

  /** The microsecond of the server's uptime in which a transaction began, so IDs increase. */
  static long transactionId(ServerReport server, long ageNanos) {
    return (server.view().uptimeNanos() - ageNanos) / 1000;
  }

  private static SystemTable lockWaits(ServerReport server) {
    Map<Long, String> statements = statements(server);
    List<List<@Nullable Object>> rows = new ArrayList<>();
    for (ServerView.LockWait wait : server.view().lockWaits()) {
      ServerThread holder = server.view().lockHolder().orElseThrow();
      rows.add(
          row(
              wait.nanos() / SimTime.SECOND,
              "`app`.`kv`",
              transactionId(server, wait.nanos()),
              wait.thread(),
              statements.get(wait.thread()),
              transactionId(server, holder.nanos()),
              holder.id(),
              null,
              "KILL " + holder.id()));
    }
    return new SystemTable(
        List.of(
            "wait_age_secs",
            "locked_table",
            "waiting_trx_id",
            "waiting_pid",
            "waiting_query",
            "blocking_trx_id",
            "blocking_pid",
            "blocking_query",
            "sql_kill_blocking_connection"),
        rows);
  }

  /** The statements that threads are running, by thread ID. */
  static Map<Long, String> statements(ServerReport server) {
    Map<Long, String> statements = new HashMap<>(); // never iterated
    for (ServerThread thread : server.threads()) {
      String sql = sql(thread.statement(), server);
      if (sql != null) {
        statements.put(thread.id(), sql);
      }
    }
    return statements;
  }

  private static @Nullable String sql(@Nullable Operation statement, ServerReport server) {
    if (statement == null) {
      return null;
    }
    String key = statement.keys().get(0);
    if (statement instanceof Operation.Put put) {
      return server.node().rows().containsKey(key)
          ? "UPDATE kv SET v = '%s' WHERE k = '%s'".formatted(put.value(), key)
          : "INSERT INTO kv VALUES ('%s', '%s')".formatted(key, put.value());
    }
    return (statement.isWrite() ? "DELETE" : "SELECT v") + " FROM kv WHERE k = '" + key + "'";
  }

  /** The columns and rows of a common table expression. VALUES needs at least one row. */
  private String definition() {
    List<List<@Nullable Object>> values =
        rows.isEmpty() ? List.of(row(new Object[columns.size()])) : rows;
    return "(%s) AS (SELECT %s FROM (VALUES %s) LIMIT %s)"
        .formatted(
            columns.stream().map(name -> '"' + name + '"').collect(Collectors.joining(", ")),
            IntStream.range(0, columns.size())
                .mapToObj(this::typed)
                .collect(Collectors.joining(", ")),
            values.stream().map(SystemTable::tuple).collect(Collectors.joining(", ")),
            rows.size());
  }

  /** MySQL compares text without regard to case. A column of nulls gets its type from its name. */
  private String typed(int column) {
    String name = columns.get(column).toLowerCase(Locale.ROOT);
    boolean isText =
        name.matches(".*(query|state|table|connection)|db")
            || rows.stream().anyMatch(row -> row.get(column) instanceof String);
    return "col"
        + column
        + (name.endsWith("_started") ? "::TIMESTAMP" : isText ? "::VARCHAR COLLATE NOCASE" : "");
  }

  private static String tuple(List<@Nullable Object> row) {
    return row.stream().map(SystemTable::literal).collect(Collectors.joining(", ", "(", ")"));
  }

  static String literal(@Nullable Object value) {

    return value instanceof String text
        ? "'" + text.replace("'", "''") + "'"
        : String.valueOf(value);
  }
}

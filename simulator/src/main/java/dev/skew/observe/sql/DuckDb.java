package dev.skew.observe.sql;

import dev.skew.kernel.SimTime;
import dev.skew.observe.table.Table;
import dev.skew.observe.table.TableSchema;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.duckdb.DuckDBAppender;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Sets a database up: in memory, with all tables in it and a clock that stands at the instant of
 * the sandbox, and closed to everything outside. Settings are those of DuckDB 2.0.
 */
final class DuckDb {

  /**
   * Every way to ask for the time. A macro of the database comes before a function of the system,
   * so that {@code now()} and the keywords made of these answer virtual time.
   */
  private static final Map<String, String> CLOCK =
      new TreeMap<>(
          Map.of(
              "now", "TIMESTAMP",
              "get_current_timestamp", "TIMESTAMP",
              "transaction_timestamp", "TIMESTAMP",
              "current_localtimestamp", "TIMESTAMP",
              "current_date", "DATE",
              "today", "DATE",
              "get_current_time", "TIME",
              "current_localtime", "TIME"));

  private DuckDb() {}

  /**
   * Opens a database.
   *
   * @param nowNanos what its clock shows, since the Unix epoch
   * @param exportFile the one file that may be written, or null
   */
  static DuckDBConnection open(
      List<Table> tables, long nowNanos, SqlLimits limits, @Nullable Path exportFile) {
    try {
      DuckDBConnection connection =
          DriverManager.getConnection("jdbc:duckdb:").unwrap(DuckDBConnection.class);
      try (Statement statement = connection.createStatement()) {
        statement.execute("SET threads = 1");
        statement.execute("SET TimeZone = 'UTC'");
        for (Table table : tables) {
          fill(connection, statement, table);
        }
        setClock(statement, nowNanos);
        lock(statement, limits, exportFile);
      }
      return connection;
    } catch (SQLException e) {
      throw new IllegalStateException("cannot start DuckDB: " + e.getMessage(), e);
    }
  }

  private static void fill(DuckDBConnection connection, Statement statement, Table table)
      throws SQLException {
    TableSchema schema = table.schema();
    String columns =
        schema.columns().stream()
            .map(column -> quoted(column.name()) + " " + type(column.type()))
            .collect(Collectors.joining(", "));
    statement.execute("CREATE TABLE " + quoted(schema.name()) + " (" + columns + ")");
    try (DuckDBAppender appender =
        connection.createAppender(DuckDBConnection.DEFAULT_SCHEMA, schema.name())) {
      table.writeTo(new AppenderSink(appender));
    }
  }

  static String type(TableSchema.Type type) {
    return switch (type) {
      case TEXT -> "VARCHAR";
      case NUMBER -> "BIGINT";
      case REAL -> "DOUBLE";
      case FLAG -> "BOOLEAN";
      case TIME -> "TIMESTAMP";
    };
  }

  private static void setClock(Statement statement, long nowNanos) throws SQLException {
    long micros = Math.floorDiv(nowNanos, SimTime.MICROSECOND);
    for (Map.Entry<String, String> function : CLOCK.entrySet()) {
      statement.execute(
          "CREATE MACRO %s() AS CAST(make_timestamp(%d) AS %s)"
              .formatted(quoted(function.getKey()), micros, function.getValue()));
    }
  }

  /** The last setting is that no other may be changed. */
  private static void lock(Statement statement, SqlLimits limits, @Nullable Path exportFile)
      throws SQLException {
    statement.execute("SET memory_limit = '" + limits.memoryMegabytes() + "MB'");
    statement.execute("SET temp_directory = ''");
    statement.execute("SET max_execution_time = " + limits.seconds() * 1000L);
    statement.execute("SET errors_as_json = true");
    if (exportFile != null) {
      statement.execute("SET allowed_paths = [" + literal(exportFile.toString()) + "]");
    }
    statement.execute("SET enable_external_access = false");
    statement.execute("SET lock_configuration = true");
  }

  static String literal(String text) {
    return "'" + text.replace("'", "''") + "'";
  }

  private static String quoted(String name) {
    return '"' + name + '"';
  }
}

package dev.skew.observe.sql;

import dev.skew.kernel.SimTime;
import dev.skew.observe.table.Table;
import dev.skew.observe.table.TableSchema;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Generates the setup script of an in-memory database with a fixed virtual clock and no external
 * access. Settings are those of DuckDB 2.0.
 */
final class DuckDb {

  /**
   * All functions that return the current time. A database macro shadows a built-in function, so
   * {@code now()} and the keywords based on these return virtual time.
   */
  private static final Map<String, String> CLOCK_FUNCTIONS =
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
   * Returns the statements that set up a database with empty tables.
   *
   * @param nowNanos its current time, since the Unix epoch
   * @param exportFile the only file that may be written, or null
   */
  static String setup(
      List<Table> tables, long nowNanos, SqlLimits limits, @Nullable Path exportFile) {
    StringJoiner script = new StringJoiner(";\n");
    script.add("SET TimeZone = 'UTC'");
    tables.forEach(table -> script.add(create(table.schema())));
    setClock(script, nowNanos);
    lock(script, limits, exportFile);
    return script.toString();
  }

  /** Returns the statements that set up a database from a caller's definitions. */
  static String setup(String definitions, SqlLimits limits) {
    StringJoiner script = new StringJoiner(";\n").add("SET TimeZone = 'UTC'").add(definitions);
    lock(script, limits, null);
    return script.toString();
  }

  private static String create(TableSchema schema) {
    String columns =
        schema.columns().stream()
            .map(column -> quoted(column.name()) + " " + type(column.type()))
            .collect(Collectors.joining(", "));
    return "CREATE TABLE " + quoted(schema.name()) + " (" + columns + ")";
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

  private static void setClock(StringJoiner script, long nowNanos) {
    long micros = Math.floorDiv(nowNanos, SimTime.MICROSECOND);
    for (Map.Entry<String, String> function : CLOCK_FUNCTIONS.entrySet()) {
      script.add(
          "CREATE MACRO %s() AS CAST(make_timestamp(%s) AS %s)"
              .formatted(quoted(function.getKey()), micros, function.getValue()));
    }
  }

  /** The last setting locks the configuration. */
  private static void lock(StringJoiner script, SqlLimits limits, @Nullable Path exportFile) {
    script.add("SET memory_limit = '" + limits.memoryMegabytes() + "MB'");
    script.add("SET temp_directory = ''");
    script.add("SET max_execution_time = " + limits.seconds() * 1000L);
    script.add("SET errors_as_json = true");
    if (exportFile != null) {
      script.add("SET allowed_paths = [" + literal(exportFile.toString()) + "]");
    }
    script.add("SET enable_external_access = false");
    script.add("SET lock_configuration = true");
  }

  static String literal(String text) {
    return "'" + text.replace("'", "''") + "'";
  }

  private static String quoted(String name) {
    return '"' + name + '"';
  }
}

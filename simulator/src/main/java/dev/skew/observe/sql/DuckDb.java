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
   * The statements that set up a database with empty tables.
   *
   * @param nowNanos what its clock shows, since the Unix epoch
   * @param exportFile the one file that may be written, or null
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
    for (Map.Entry<String, String> function : CLOCK.entrySet()) {
      script.add(
          "CREATE MACRO %s() AS CAST(make_timestamp(%s) AS %s)"
              .formatted(quoted(function.getKey()), micros, function.getValue()));
    }
  }

  /** The last setting is that no other may be changed. */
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

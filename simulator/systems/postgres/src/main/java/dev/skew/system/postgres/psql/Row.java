package dev.skew.system.postgres.psql;

import dev.skew.observe.sql.SqlSession;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The values of one row of a view, by column. A column without a value has its default. */
final class Row {

  private final Map<String, String> values = new LinkedHashMap<>();

  Row put(String column, @Nullable Object value) {
    values.put(column, literal(value));
    return this;
  }

  Row time(String column, long wallNanos) {
    return put(column, instant(wallNanos));
  }

  /** The engine has zero for a time that is not set. */
  static @Nullable Instant instant(long wallNanos) {
    return wallNanos == 0 ? null : Instant.ofEpochSecond(0, wallNanos);
  }

  /** A number or text that is null if it is zero or empty. */
  Row unlessEmpty(String column, Object value) {
    boolean isEmpty = value instanceof Number number ? number.longValue() == 0 : value.equals("");
    return put(column, isEmpty ? null : value);
  }

  static String literal(@Nullable Object value) {
    if (value == null || value instanceof Number || value instanceof Boolean) {
      return String.valueOf(value);
    }
    if (value instanceof Instant time) {
      return "TIMESTAMPTZ '" + time.truncatedTo(ChronoUnit.MICROS) + "'";
    }
    if (value instanceof Duration duration) {
      return "to_microseconds(" + duration.toNanos() / 1000 + ")";
    }
    if (value instanceof Collection<?> items) {
      return items.stream().map(Row::literal).collect(Collectors.joining(", ", "[", "]"));
    }
    if (value instanceof Map<?, ?> map) {
      return "MAP(" + literal(map.keySet()) + ", " + literal(map.values()) + ")";
    }
    return SqlSession.literal(value.toString().replace("\0", ""));
  }

  /** The statements that add rows to a table, in order. */
  static Optional<String> insert(String table, List<Row> rows) {
    Set<String> columns = new LinkedHashSet<>();
    rows.forEach(row -> columns.addAll(row.values.keySet()));
    String tuples =
        rows.stream()
            .map(
                row ->
                    columns.stream()
                        .map(column -> row.values.getOrDefault(column, "DEFAULT"))
                        .collect(Collectors.joining(", ", "(", ")")))
            .collect(Collectors.joining(", "));
    String names = '"' + String.join("\", \"", columns) + '"';
    return rows.isEmpty()
        ? Optional.empty()
        : Optional.of("INSERT INTO %s (%s) VALUES %s".formatted(table, names, tuples));
  }
}

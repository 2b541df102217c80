package dev.skew.system.mysql;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A result set. */
record SystemTable(List<String> columns, List<List<@Nullable Object>> rows) {

  static String literal(@Nullable Object value) {
    return value instanceof String text
        ? "'" + text.replace("'", "''") + "'"
        : String.valueOf(value);
  }

  static List<@Nullable Object> row(@Nullable Object... values) {
    return Arrays.asList(values);
  }
}

package dev.skew.system.mysql.status;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A result set. */
public record SystemTable(List<String> columns, List<List<@Nullable Object>> rows) {

  public static String literal(@Nullable Object value) {
    return value instanceof String text
        ? "'" + text.replace("'", "''") + "'"
        : String.valueOf(value);
  }

  public static List<@Nullable Object> row(@Nullable Object... values) {
    return Arrays.asList(values);
  }
}

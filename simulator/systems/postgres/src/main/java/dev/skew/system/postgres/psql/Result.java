package dev.skew.system.postgres.psql;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a query, as text.
 *
 * @param title shown above the table; can be empty
 */
record Result(String title, List<Column> columns, List<List<@Nullable String>> rows) {

  /** A column; numbers are aligned to the right. */
  record Column(String name, boolean isNumber) {}

  /** A single text value. */
  static Result of(String name, String value) {
    return of(List.of(name), List.of(List.of(value)));
  }

  /** A table whose columns are numeric if they hold a {@link Number}. */
  static Result of(List<String> names, List<? extends List<? extends @Nullable Object>> values) {
    List<Column> columns = new ArrayList<>();
    for (String name : names) {
      int index = columns.size();
      columns.add(
          new Column(name, values.stream().anyMatch(row -> row.get(index) instanceof Number)));
    }
    List<List<@Nullable String>> rows = new ArrayList<>();
    for (List<? extends @Nullable Object> row : values) {
      List<@Nullable String> cells = new ArrayList<>();
      for (Object value : row) {
        cells.add(value == null ? null : value.toString());
      }
      rows.add(cells);
    }
    return new Result("", columns, rows);
  }

  Result first(int count) {
    List<List<@Nullable String>> cut = new ArrayList<>();
    rows.forEach(row -> cut.add(row.subList(0, count)));
    return new Result(title, columns.subList(0, count), cut);
  }

  Result titled(String text) {
    return new Result(text, columns, rows);
  }
}

package dev.skew.system.mysql.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A table of a server, with its rows and simulated columns.
 *
 * @param <T> the row type
 */
public final class ServerTable<T> {

  /** A query carries the contents of its tables, so their size is limited. */
  private static final int MAX_CELLS = 40_000;

  /** A star, except that of {@code COUNT(*)}. */
  private static final Pattern ALL_COLUMNS = Pattern.compile("(?<!\\()\\*");

  private record Column<T>(String name, String type, Function<T, @Nullable Object> value) {}

  private final List<T> rows;
  private final List<Column<T>> columns = new ArrayList<>();

  public ServerTable(List<T> rows) {
    this.rows = rows;
  }

  /** MySQL compares text without regard to case. */
  public ServerTable<T> text(String name, Function<T, @Nullable Object> value) {
    return add(name, "VARCHAR COLLATE NOCASE", value);
  }

  public ServerTable<T> number(String name, Function<T, @Nullable Object> value) {
    return add(name, "BIGINT", value);
  }

  ServerTable<T> time(String name, Function<T, @Nullable Object> value) {
    return add(name, "TIMESTAMP", value);
  }

  private ServerTable<T> add(String name, String type, Function<T, @Nullable Object> value) {
    columns.add(new Column<>(name, type, value));
    return this;
  }

  public List<List<@Nullable Object>> contents() {
    return contents(columns);
  }

  private List<List<@Nullable Object>> contents(List<Column<T>> selected) {
    return rows.stream()
        .map(row -> SystemTable.row(selected.stream().map(c -> c.value().apply(row)).toArray()))
        .toList();
  }

  /** A common table expression with the columns that a query can read. */
  public String definition(String name, String query) {
    List<Column<T>> read = columnsIn(query.toLowerCase(Locale.ROOT));
    if ((long) rows.size() * read.size() > MAX_CELLS) {
      throw StatementException.unsupported(
          "%s has %s rows, and a query can read %s values of a table; name fewer columns"
              .formatted(name, rows.size(), MAX_CELLS));
    }
    // VALUES needs at least one row.
    List<List<@Nullable Object>> values =
        rows.isEmpty() ? List.of(SystemTable.row(new Object[read.size()])) : contents(read);
    String casts =
        IntStream.range(0, read.size())
            .mapToObj(index -> cast(index, read.get(index)))
            .collect(Collectors.joining(", "));
    String tuples = values.stream().map(ServerTable::tuple).collect(Collectors.joining(", "));
    return "%s AS (SELECT %s FROM (VALUES %s) LIMIT %s)"
        .formatted(name, casts, tuples, rows.size());
  }

  /** Gives a column of VALUES, which DuckDB names by its position, its type and name. */
  private static String cast(int index, Column<?> column) {
    return "col%s::%s AS \"%s\"".formatted(index, column.type(), column.name());
  }

  /** The columns that a query might read, judged by its text. A table needs at least one. */
  private List<Column<T>> columnsIn(String query) {
    List<Column<T>> named =
        columns.stream()
            .filter(each -> query.contains(each.name().toLowerCase(Locale.ROOT)))
            .toList();
    if (ALL_COLUMNS.matcher(query).find() || query.contains("natural")) {
      return columns;
    }
    return named.isEmpty() ? columns.subList(0, 1) : named;
  }

  private static String tuple(List<@Nullable Object> row) {
    return row.stream().map(SystemTable::literal).collect(Collectors.joining(", ", "(", ")"));
  }
}

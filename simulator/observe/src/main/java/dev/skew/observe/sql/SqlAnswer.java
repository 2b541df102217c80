package dev.skew.observe.sql;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a query.
 *
 * @param rows a value for each column: a {@link Number}, a {@link Boolean}, a {@link String} or
 *     null
 * @param isCut whether the rows were truncated at the row limit
 * @param isVertical whether vertical output was requested ({@code \G})
 * @param hints warnings about the result, one sentence each
 */
public record SqlAnswer(
    List<Column> columns,
    List<List<@Nullable Object>> rows,
    boolean isCut,
    boolean isVertical,
    List<String> hints) {

  public SqlAnswer {
    columns = List.copyOf(columns);
    hints = List.copyOf(hints);
  }

  /**
   * Keeps the rows whose column equals the text; all rows if the column is missing or text is null.
   */
  public SqlAnswer onlyOf(String column, @Nullable String text) {
    int index = columns.stream().map(Column::name).toList().indexOf(column);
    return index < 0 || text == null
        ? this
        : new SqlAnswer(
            columns,
            rows.stream().filter(row -> text.equals(row.get(index))).toList(),
            isCut,
            isVertical,
            hints);
  }

  /**
   * A result column.
   *
   * @param type the DuckDB type name
   */
  public record Column(String name, String type) {}

  SqlAnswer withHints(List<String> others) {
    return new SqlAnswer(columns, rows, isCut, isVertical, others);
  }

  SqlAnswer vertical(boolean on) {
    return new SqlAnswer(columns, rows, isCut, on, hints);
  }
}

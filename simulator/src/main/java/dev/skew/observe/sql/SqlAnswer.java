package dev.skew.observe.sql;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a question was answered with.
 *
 * @param rows a value for each column: a {@link Number}, a {@link Boolean}, a {@link String} or
 *     null
 * @param isCut whether there are more rows than an answer may have
 * @param isVertical whether it was asked for with a line for each value ({@code \G})
 * @param hints what whoever asked should know of the answer, a sentence each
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
   * The rows that have a text in a column; all of them where there is no such column, or no text.
   */
  public SqlAnswer onlyOf(String column, @Nullable String text) {
    int place = columns.stream().map(Column::name).toList().indexOf(column);
    return place < 0 || text == null
        ? this
        : new SqlAnswer(
            columns,
            rows.stream().filter(row -> text.equals(row.get(place))).toList(),
            isCut,
            isVertical,
            hints);
  }

  /**
   * A column of the answer.
   *
   * @param type as DuckDB names it
   */
  public record Column(String name, String type) {}

  SqlAnswer withHints(List<String> others) {
    return new SqlAnswer(columns, rows, isCut, isVertical, others);
  }

  SqlAnswer vertical(boolean on) {
    return new SqlAnswer(columns, rows, isCut, on, hints);
  }
}

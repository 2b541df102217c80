package dev.skew.system.store;

import static java.util.stream.Collectors.joining;

import dev.skew.system.store.CqlStatement.Column;
import java.util.List;
import java.util.stream.IntStream;

/** The rows and errors of the store, as cqlsh prints them. */
final class CqlResults {

  private CqlResults() {}

  /** One row for each value, so that siblings appear as several rows of one key. */
  static String table(CqlStatement.Select select, List<String> values, long writtenMicros) {
    List<Column> columns = select.columns();
    List<List<String>> rows =
        values.stream()
            .map(
                value ->
                    columns.stream()
                        .map(column -> cell(column, select.row().key(), value, writtenMicros))
                        .toList())
            .toList();
    List<String> headings = columns.stream().map(Column::heading).toList();
    List<Integer> widths =
        IntStream.range(0, columns.size()).mapToObj(i -> width(headings, rows, i)).toList();
    return "\n"
        + line(headings, widths, "%-")
        + widths.stream().map("-"::repeat).collect(joining("-+-", "-", "-\n"))
        + rows.stream().map(row -> line(row, widths, "%")).collect(joining())
        + (rows.isEmpty() ? "\n" : "")
        + "\n(%d rows)".formatted(rows.size());
  }

  private static String cell(Column column, String key, String value, long writtenMicros) {
    return switch (column) {
      case KEY -> key;
      case VALUE -> value.replace("\n", "\\n");
      case WRITETIME -> Long.toString(writtenMicros);
    };
  }

  private static int width(List<String> headings, List<List<String>> rows, int column) {
    return rows.stream()
        .mapToInt(row -> row.get(column).length())
        .reduce(headings.get(column).length(), Math::max);
  }

  /**
   * @param alignment the start of a format specifier
   */
  private static String line(List<String> cells, List<Integer> widths, String alignment) {
    return IntStream.range(0, cells.size())
            .mapToObj(i -> (alignment + widths.get(i) + "s").formatted(cells.get(i)))
            .collect(joining(" | ", " ", ""))
            .stripTrailing()
        + "\n";
  }

  /** The error class and code of Cassandra, with the store's own message. */
  static String error(KeyAnswer.Failed failure, boolean isRead) {
    if (!failure.mayApply()) {
      return fromServer("NoHostAvailable", 1000, "Unavailable exception", failure);
    }
    String meaning = "Coordinator node timed out waiting for replica nodes' responses";
    return isRead
        ? fromServer("ReadTimeout", 1200, meaning, failure)
        : fromServer("WriteTimeout", 1100, meaning, failure);
  }

  private static String fromServer(
      String name, int code, String meaning, KeyAnswer.Failed failure) {
    return "%s: Error from server: code=%d [%s] message=\"%s\""
        .formatted(name, code, meaning, failure.error());
  }
}

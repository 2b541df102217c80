package dev.skew.system.etcd.fidelity;

import dev.skew.kernel.text.CsvSource;
import dev.skew.kernel.text.CsvSource.Cell;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A comma-separated file with a header, read strictly: RFC 4180 with either line end, where every
 * record has as many fields as the header.
 *
 * @param name what problems call the file
 * @param rows in the order of the file
 */
record CsvTable(String name, List<String> header, List<Row> rows) {

  CsvTable {
    header = List.copyOf(header);
    rows = List.copyOf(rows);
  }

  /**
   * Reads a whole file; what is wrong with it goes to {@code problems} and the rows that are whole
   * are kept.
   */
  static CsvTable parse(String name, String text, List<String> required, Problems problems) {
    CsvSource source = CsvSource.parse(text.startsWith("\ufeff") ? text.substring(1) : text);
    source
        .unterminated()
        .ifPresent(
            cell ->
                problems.add(name, cell.line(), "unterminated quote; the file may be truncated"));
    List<List<Cell>> records =
        source.records().stream()
            .filter(cells -> cells.size() > 1 || !cells.get(0).text().isEmpty())
            .toList();
    if (records.isEmpty()) {
      problems.add(name, 1, "the file is empty; the first line must name the columns " + required);
      return new CsvTable(name, List.of(), List.of());
    }
    List<String> header = records.get(0).stream().map(Cell::text).toList();
    if (!hasAll(name, header, required, problems)) {
      return new CsvTable(name, header, List.of());
    }
    List<Row> rows = new ArrayList<>(records.size());
    for (List<Cell> cells : records.subList(1, records.size())) {
      int line = cells.get(0).line();
      if (cells.size() == header.size()) {
        rows.add(new Row(name, line, fieldsByColumn(header, cells)));
      } else {
        boolean isLast = cells.equals(source.records().get(source.records().size() - 1));
        problems.add(
            name,
            line,
            "expected %s fields as in the header, found %s%s"
                .formatted(
                    header.size(), cells.size(), isLast ? "; the file may be truncated" : ""));
      }
    }
    return new CsvTable(name, header, rows);
  }

  private static boolean hasAll(
      String name, List<String> header, List<String> required, Problems problems) {
    boolean complete = true;
    for (String column : required) {
      if (!header.contains(column)) {
        problems.add(name, 1, "column \"" + column + "\" is missing; found " + header);
        complete = false;
      }
    }
    for (int i = 0; i < header.size(); i++) {
      if (header.indexOf(header.get(i)) != i) {
        problems.add(name, 1, "column \"" + header.get(i) + "\" is duplicated; remove one");
        complete = false;
      }
    }
    return complete;
  }

  private static Map<String, String> fieldsByColumn(List<String> header, List<Cell> cells) {
    Map<String, String> byColumn = new LinkedHashMap<>();
    for (int i = 0; i < header.size(); i++) {
      byColumn.put(header.get(i), cells.get(i).text());
    }
    return byColumn;
  }

  /**
   * One record.
   *
   * @param line where it begins, counted from 1
   */
  record Row(String file, int line, Map<String, String> fields) {

    String text(String column) {
      String value = fields.get(column);
      if (value == null) {
        throw new IllegalArgumentException("no column " + column + " in " + fields.keySet());
      }
      return value;
    }

    /** A finite number, or NaN after a complaint. */
    double number(String column, Problems problems) {
      String value = text(column).strip();
      try {
        double number = Double.parseDouble(value);
        if (Double.isFinite(number)) {
          return number;
        }
      } catch (NumberFormatException e) {
        // told below, together with NaN and infinities
      }
      problems.add(file, line, column + ": expected a number, got \"" + value + "\"");
      return Double.NaN;
    }

    /** A whole number within the bounds, or {@code least} after a complaint. */
    int whole(String column, int least, int most, Problems problems) {
      double number = number(column, problems);
      if (Double.isNaN(number)) {
        return least;
      }
      if (number != Math.rint(number) || number < least || number > most) {
        problems.add(
            file,
            line,
            column
                + ": expected an integer from "
                + least
                + " to "
                + most
                + ", got "
                + text(column));
        return least;
      }
      return (int) number;
    }

    /** A number within the bounds, or {@code least} after a complaint. */
    double within(String column, double least, double most, Problems problems) {
      double number = number(column, problems);
      if (Double.isNaN(number)) {
        return least;
      }
      if (number < least || number > most) {
        problems.add(
            file,
            line,
            column + ": expected a number from " + least + " to " + most + ", got " + text(column));
        return least;
      }
      return number;
    }
  }
}

package dev.skew.system.etcd.fidelity;

import dev.skew.kernel.text.CsvSource;
import dev.skew.kernel.text.CsvSource.Cell;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A strictly parsed CSV file with a header: RFC 4180 with LF or CRLF, where every record has as
 * many fields as the header.
 */
final class CsvTable {

  private CsvTable() {}

  /** Parses a file, keeping the complete rows and reporting errors to {@code problems}. */
  static List<Row> parse(
      String name, String text, List<String> required, RecordingProblems problems) {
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
      return List.of();
    }
    List<String> header = records.get(0).stream().map(Cell::text).toList();
    if (!hasAll(name, header, required, problems)) {
      return List.of();
    }
    List<Row> rows = new ArrayList<>(records.size());
    for (List<Cell> cells : records.subList(1, records.size())) {
      int line = cells.get(0).line();
      if (cells.size() == header.size()) {
        rows.add(new Row(name, line, fieldsByColumn(header, cells), problems));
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
    return rows;
  }

  private static boolean hasAll(
      String name, List<String> header, List<String> required, RecordingProblems problems) {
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
   * @param line its first line, counted from 1
   */
  record Row(String file, int line, Map<String, String> fields, RecordingProblems problems) {

    String text(String column) {
      String value = fields.get(column);
      if (value == null) {
        throw new IllegalArgumentException("no column " + column + " in " + fields.keySet());
      }
      return value;
    }

    private void reportExpected(String column, String expected) {
      problems.add(file, line, column + ": expected " + expected);
    }

    /** The column's value if it is one of the words, or reports a problem and returns the first. */
    String oneOf(String column, List<String> words) {
      String value = text(column).strip().toLowerCase(Locale.ROOT);
      if (words.contains(value)) {
        return value;
      }
      reportExpected(column, "one of " + words + ", got \"" + text(column) + "\"");
      return words.get(0);
    }

    /** Parses a finite number, or reports a problem and returns NaN. */
    double number(String column) {
      String value = text(column).strip();
      try {
        double number = Double.parseDouble(value);
        if (Double.isFinite(number)) {
          return number;
        }
      } catch (NumberFormatException e) {
        // reported below, along with NaN and infinities
      }
      reportExpected(column, "a number, got \"" + value + "\"");
      return Double.NaN;
    }

    /** Parses an integer within the bounds, or reports a problem and returns {@code min}. */
    int integerInRange(String column, int min, int max) {
      double number = number(column);
      if (Double.isNaN(number)) {
        return min;
      }
      if (number != Math.rint(number) || number < min || number > max) {
        reportExpected(column, "an integer from " + min + " to " + max + ", got " + text(column));
        return min;
      }
      return (int) number;
    }

    /** Parses a number within the bounds, or reports a problem and returns {@code min}. */
    double numberInRange(String column, double min, double max) {
      double number = number(column);
      if (Double.isNaN(number)) {
        return min;
      }
      if (number < min || number > max) {
        reportExpected(column, "a number from " + min + " to " + max + ", got " + text(column));
        return min;
      }
      return number;
    }
  }
}

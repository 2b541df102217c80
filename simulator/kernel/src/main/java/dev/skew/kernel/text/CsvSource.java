package dev.skew.kernel.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/**
 * Comma-separated values (RFC 4180) with source positions.
 *
 * @param records each with at least one cell; an empty line is a record with one empty cell
 * @param unterminated the last cell, if its closing quote is missing
 */
public record CsvSource(List<List<Cell>> records, Optional<Cell> unterminated) {

  private static final CSVFormat FORMAT = CSVFormat.RFC4180.builder().setTrailingData(true).get();

  /** A value and where it begins, counted from 1. */
  public record Cell(int line, int column, String text) {}

  public static CsvSource parse(String text) {
    return parse(text, ',');
  }

  public static CsvSource parse(String text, char separator) {
    CSVFormat format = FORMAT.builder().setDelimiter(separator).get();
    try {
      return new CsvSource(records(text, format), Optional.empty());
    } catch (UncheckedIOException e) {
      // An unterminated quote is the only syntax error in this format. Close it to locate it.
      List<List<Cell>> records = records(text + '"', format);
      List<Cell> last = records.get(records.size() - 1);
      return new CsvSource(records, Optional.of(last.get(last.size() - 1)));
    }
  }

  private static List<List<Cell>> records(String text, CSVFormat format) {
    try (CSVParser parser = CSVParser.parse(text, format)) {
      List<List<Cell>> records = new ArrayList<>();
      int line = 1;
      for (CSVRecord record : parser) {
        records.add(cells(text, record, line));
        line = (int) parser.getCurrentLineNumber() + 1;
      }
      return records;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The parser locates only records, so cells are located by their length in the source. */
  private static List<Cell> cells(String text, CSVRecord record, int firstLine) {
    List<Cell> cells = new ArrayList<>();
    int position = (int) record.getCharacterPosition();
    int lineStart = position;
    int line = firstLine;
    for (String value : record) {
      cells.add(new Cell(line, position - lineStart + 1, value));
      boolean isQuoted = text.startsWith("\"", position);
      String source = isQuoted ? '"' + value.replace("\"", "\"\"") + '"' : value;
      for (int i = source.indexOf('\n'); i >= 0; i = source.indexOf('\n', i + 1)) {
        line++;
        lineStart = position + i + 1;
      }
      position += source.length() + 1;
    }
    return cells;
  }
}

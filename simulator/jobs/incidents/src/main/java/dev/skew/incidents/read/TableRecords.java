package dev.skew.incidents.read;

import static dev.skew.incidents.read.Columns.DATE;
import static dev.skew.incidents.read.Columns.DATETIME;
import static dev.skew.incidents.read.Columns.MESSAGE;
import static dev.skew.incidents.read.Columns.OFFSET;

import dev.skew.incidents.read.PostmortemLine.Kind;
import dev.skew.incidents.read.SourceRecord.Field;
import dev.skew.kernel.text.CsvSource.Cell;
import dev.skew.kernel.text.Timestamp;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a spreadsheet or a Markdown table. */
final class TableRecords {

  /** The number of rows searched for the header. */
  static final int MAX_TITLE_ROWS = 30;

  private final Columns columns;
  private final List<String> header;
  private final FileRecords records;
  private TimeContext context;
  private @Nullable SourceRecord previous;

  /**
   * Where a table starts.
   *
   * @param header the index of the header row, or -1 if there is none
   * @param data the index of the first row after the titles and the header
   * @param isNamed whether the header names the time column
   */
  record Layout(Columns columns, int header, int data, boolean isNamed) {}

  private TableRecords(
      Columns columns, List<String> header, TimeContext context, FileRecords records) {
    this.columns = columns;
    this.header = header;
    this.context = context;
    this.records = records;
  }

  /** Finds the header by its names, or else the time column by its values. */
  static Optional<Layout> layout(List<List<Cell>> rows) {
    int end = Math.min(rows.size(), MAX_TITLE_ROWS);
    for (int i = 0; i < end; i++) {
      List<String> cells = texts(rows.get(i));
      Columns columns = new Columns(cells);
      // A title row such as "Date,2024-03-05" is not a header.
      boolean hasValue = cells.stream().anyMatch(cell -> Timestamp.parse(cell).isPresent());
      if (columns.hasTime() && !hasValue && (filled(cells).size() > 1 || columns.isNative())) {
        guessMessage(columns, rows.subList(i + 1, end));
        return Optional.of(new Layout(columns, i, i + 1, /* isNamed= */ true));
      }
    }
    return IntStream.range(0, end)
        .filter(i -> filled(texts(rows.get(i))).size() > 1 && timeColumn(rows.get(i)) >= 0)
        .mapToObj(i -> unnamedLayout(rows.subList(0, end), i))
        .findFirst();
  }

  /** Whether a table lists events, and not the properties of an incident or other data. */
  static boolean isTimed(List<List<Cell>> rows, Layout layout) {
    List<List<Cell>> data =
        rows.subList(layout.isNamed() ? layout.data() : Math.min(1, layout.data()), rows.size());
    long timed =
        data.stream().filter(row -> texts(row).stream().anyMatch(TableRecords::isTime)).count();
    return layout.columns().isNative() || timed * 4 >= data.size() * (layout.isNamed() ? 2L : 3L);
  }

  private static boolean isTime(String cell) {
    return Timestamp.prefix(cell).isPresent() || Offsets.seconds(cell).isPresent();
  }

  /** Rewrites a section's table of names and values as labeled items. */
  static List<PostmortemLine> withFieldsAsItems(List<PostmortemLine> lines) {
    List<List<Cell>> rows =
        lines.stream()
            .filter(line -> line.kind() == Kind.TABLE_ROW)
            .map(PostmortemLine::cells)
            .toList();
    if (rows.stream().anyMatch(row -> row.size() != 2)
        || layout(rows).filter(found -> isTimed(rows, found)).isPresent()) {
      return lines;
    }
    return lines.stream().map(line -> line.kind() == Kind.TABLE_ROW ? asItem(line) : line).toList();
  }

  private static PostmortemLine asItem(PostmortemLine row) {
    return new PostmortemLine(row.number(), Kind.ITEM, 0, String.join(": ", texts(row.cells())));
  }

  private static Layout unnamedLayout(List<List<Cell>> rows, int data) {
    List<Cell> first = rows.get(data);
    boolean hasHeader =
        data > 0
            && filled(texts(rows.get(data - 1))).size() >= filled(texts(first)).size()
            && rows.get(data - 1).size() == first.size();
    Columns columns =
        new Columns(hasHeader ? texts(rows.get(data - 1)) : Collections.nCopies(first.size(), ""));
    columns.assign(timeColumn(first), DATETIME);
    IntStream.range(0, first.size())
        .filter(i -> !columns.isMapped(i) && isDate(first.get(i).text()))
        .findFirst()
        .ifPresent(i -> columns.assign(i, DATE));
    guessMessage(columns, rows.subList(data, rows.size()));
    return new Layout(columns, hasHeader ? data - 1 : -1, data, /* isNamed= */ false);
  }

  static boolean isDate(String text) {
    return Timestamp.parse(text).filter(date -> date.time() == null).isPresent();
  }

  private static int timeColumn(List<Cell> row) {
    return IntStream.range(0, row.size())
        .filter(i -> Timestamp.parse(row.get(i).text()).map(Timestamp::time).isPresent())
        .findFirst()
        .orElse(-1);
  }

  /** Without a known header, the column with the most text is the message. */
  private static void guessMessage(Columns columns, List<List<Cell>> sample) {
    if (!columns.hasContent() && !columns.isNative()) {
      ToIntFunction<Integer> length =
          i ->
              sample.stream()
                  .mapToInt(row -> i < row.size() ? row.get(i).text().length() : 0)
                  .sum();
      IntStream.range(0, columns.size())
          .filter(i -> !columns.isMapped(i))
          .boxed()
          .max(Comparator.comparingInt(length))
          .ifPresent(i -> columns.assign(i, MESSAGE));
    }
  }

  static void read(List<List<Cell>> rows, Layout layout, TimeContext outer, FileRecords records) {
    TimeContext context = outer;
    for (int i = 0; i < (layout.header() < 0 ? layout.data() : layout.header()); i++) {
      context = context.withHeading(String.join(" ", filled(texts(rows.get(i)))));
    }
    List<Cell> header = layout.header() < 0 ? List.of() : rows.get(layout.header());
    layout.columns().check(fields(header), records);
    TableRecords table =
        new TableRecords(
            layout.columns(), texts(header), layout.columns().refine(context), records);
    rows.subList(layout.data(), rows.size()).forEach(table::readRow);
  }

  private void readRow(List<Cell> cells) {
    List<String> texts = texts(cells);
    List<String> filled = filled(texts);
    Cell first = cells.get(0);
    if (filled.isEmpty() || texts.equals(header)) {
      return;
    }
    Optional<Timestamp> day =
        filled.size() == 1 ? Timestamp.parse(filled.get(0)) : Optional.empty();
    if (day.isPresent() && day.get().time() == null) {
      context = context.withDate(day.get().date()).withZone(day.get().zone());
      return;
    }
    int count = Math.min(cells.size(), columns.size());
    if (!filled(texts.subList(count, texts.size())).isEmpty()) {
      records.error(first.line(), first.column(), "", tooMany(cells, columns.size()));
      return;
    }
    SourceRecord position = new SourceRecord(first.line(), first.column(), context);
    add(columns.map(position, fields(cells.subList(0, count)), records));
  }

  /** The error for a row with more cells than the header. */
  static String tooMany(List<Cell> row, int expected) {
    return "wrong number of fields: got %d, expected %d as in the header; quote fields that contain the separator"
        .formatted(row.size(), expected);
  }

  /** An empty time cell, as exported for merged cells, repeats the time above it. */
  private void add(SourceRecord row) {
    SourceRecord above = previous;
    boolean hasTime = row.hasTime();
    if (!hasTime && above != null && !columns.isNative()) {
      records.warn(row.line(), "row has no time; it gets that of the row above");
      row.put(DATETIME, above.text(DATETIME)).put(OFFSET, above.text(OFFSET));
    }
    boolean isComplete = row.hasContent() && (hasTime || above != null);
    if (isComplete || columns.isNative() || row.get("fault") != null) {
      records.add(row);
      previous = row;
    } else {
      records.warn(
          row.line(), "row is left out: it has no " + (row.hasContent() ? "time" : "text"));
    }
  }

  private static List<Field> fields(List<Cell> cells) {
    return cells.stream()
        .map(cell -> new Field(cell.line(), cell.column(), cell.text().strip()))
        .toList();
  }

  private static List<String> texts(List<Cell> cells) {
    return cells.stream().map(cell -> cell.text().strip()).toList();
  }

  private static List<String> filled(List<String> texts) {
    return texts.stream().filter(text -> !text.isEmpty()).toList();
  }
}

package dev.skew.rehearse.incident.sheet;

import com.fasterxml.jackson.core.io.NumberInput;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.CsvSource;
import dev.skew.kernel.text.CsvSource.Cell;
import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.Timestamp;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.SampleCollector;
import java.io.BufferedReader;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Streams a CSV file whose series have their Prometheus names, so that rules can read them. */
public final class SeriesSheet {
  public static final String LEGEND_REMEDY =
      "in Grafana, query the raw metric, without rate() or sum(), and set Legend to Verbose, or write the header as name{label=\"value\"}";

  private static final int BATCH_CHARS = 1 << 20;

  /** The first batch must reach past any titles to a row of values. */
  private static final int MIN_BATCH_LINES = SheetTable.MAX_TITLE_ROWS + 2;

  private static final Pattern INFINITY = Pattern.compile("(?i)[+-]?(inf|infinity|\u221e)");

  private final String file;
  private final SampleCollector target;
  private final SheetTimes times;
  private final SheetNumbers numbers = new SheetNumbers();
  private final Set<String> bareNames = new TreeSet<>();
  private char separator;
  private List<Cell> header = List.of();
  private int headerLine;

  /** Null until the row after a header shows which columns have times. */
  private @Nullable SeriesColumns columns;

  private int linesBeforeBatch;
  private int linesRead;
  private boolean hasLocalTimes;

  /** A row with the columns of its table. */
  private record DataRow(List<Cell> cells, SeriesColumns layout) {}

  /** Creates a reader that takes times without a zone to be in the given one. */
  public SeriesSheet(String file, ZoneId zone, SampleCollector target) {
    this.file = file;
    this.target = target;
    this.times = new SheetTimes(zone, null, "write times as 2024-03-05 14:32:00");
  }

  /** Adds all samples to the target. */
  public void read(BufferedReader text) throws IOException, BadFileException {
    String first = nextBatch(text);
    findHeader(first);
    for (String batch = first; !batch.isEmpty(); batch = nextBatch(text)) {
      CsvSource source = CsvSource.parse(batch, separator);
      if (source.unterminated().isPresent()) {
        throw error(source.unterminated().get(), "unterminated quote; add the closing quote");
      }
      List<DataRow> rows = dataRows(source);
      rows.forEach(this::learn);
      for (DataRow row : rows) {
        addSamples(row.cells, row.layout);
      }
    }
  }

  /** Whether the file has times without a zone. */
  public boolean hasLocalTimes() {
    return hasLocalTimes;
  }

  /** The names of series without labels. These could also be custom legends. */
  public List<String> bareNames() {
    return List.copyOf(bareNames);
  }

  private String nextBatch(BufferedReader text) throws IOException {
    linesBeforeBatch = linesRead;
    StringBuilder batch = new StringBuilder();
    while (batch.length() < BATCH_CHARS
        || (linesRead < MIN_BATCH_LINES && batch.length() < 4 * BATCH_CHARS)) {
      String line = text.readLine();
      if (line == null) {
        break;
      }
      batch.append(line).append('\n');
      linesRead++;
    }
    return MetricsSheet.normalize(batch.toString());
  }

  /** Takes the separator that gives the most columns. */
  private void findHeader(String batch) throws BadFileException {
    String start = batch.lines().limit(MIN_BATCH_LINES).collect(Collectors.joining("\n"));
    for (char candidate : MetricsSheet.SEPARATORS) {
      List<List<Cell>> rows = SheetTable.filled(CsvSource.parse(start, candidate).records());
      List<Cell> found =
          IntStream.range(1, rows.size())
              .filter(i -> SheetTable.isHeader(rows.get(i - 1), rows.get(i)))
              .mapToObj(i -> rows.get(i - 1))
              .findFirst()
              .orElse(List.of());
      if (found.size() > header.size()) {
        separator = candidate;
        startTable(found);
      }
    }
    if (header.isEmpty()) {
      throw DecodedText.refusal(file, MetricsSheet.EXPECTED);
    }
  }

  private void startTable(List<Cell> row) {
    header = row;
    headerLine = lineOf(row.get(0));
    columns = null;
  }

  /** Only values show the decimal mark: a label such as 10.0.0.1 looks like a grouped number. */
  private void learn(DataRow row) {
    SheetTable table = row.layout.table();
    for (int column : table.columns(SheetTable.Role.TIME)) {
      Timestamp.parse(table.time(row.cells, column)).ifPresent(times::learn);
    }
    for (SeriesColumns.Column column : row.layout.values()) {
      String cell = SheetTable.text(row.cells, column.index());
      if (!numbers.isPlain(cell)) {
        numbers.learn(cell);
      }
    }
  }

  private List<DataRow> dataRows(CsvSource source) throws BadFileException {
    List<DataRow> rows = new ArrayList<>();
    for (List<Cell> row : SheetTable.filled(source.records())) {
      if (lineOf(row.get(0)) <= headerLine) {
        continue;
      }
      if (SheetTable.repeatsTime(header, row)) {
        startTable(row);
      } else {
        rows.add(new DataRow(row, layoutOf(row)));
      }
    }
    return rows;
  }

  private SeriesColumns layoutOf(List<Cell> row) throws BadFileException {
    for (Cell extra : row.subList(Math.min(row.size(), header.size()), row.size())) {
      if (!extra.text().isBlank()) {
        throw error(
            extra, "more cells than the header has; quote values that contain '" + separator + "'");
      }
    }
    if (columns == null) {
      columns = columnsAbove(row);
    }
    return columns;
  }

  private SeriesColumns columnsAbove(List<Cell> row) throws BadFileException {
    SheetTable table =
        SheetTable.of(header.stream().map(cell -> cell.text().strip()).toList(), List.of(row));
    if (!table.roles().contains(SheetTable.Role.TIME)) {
      throw error(row.get(0), MetricsSheet.EXPECTED);
    }
    try {
      return new SeriesColumns(table.withTimesByHeader());
    } catch (IllegalArgumentException e) {
      throw new BadFileException(
          List.of(new Problem(file, headerLine, 1, "", String.valueOf(e.getMessage()))));
    }
  }

  private void addSamples(List<Cell> row, SeriesColumns layout) throws BadFileException {
    int timeIndex = -1;
    long atMillis = 0;
    for (SeriesColumns.Column column : layout.values()) {
      try {
        double value = valueOf(SheetTable.text(row, column.index()));
        if (Double.isNaN(value)) {
          continue;
        }
        if (column.timeIndex() != timeIndex) {
          timeIndex = column.timeIndex();
          atMillis = millis(layout.table(), row, timeIndex);
        }
        Labels series = layout.seriesOf(row, column);
        if (series.size() == 1) {
          bareNames.add(series.metric());
        }
        target.series(series).add(atMillis, value);
      } catch (IllegalArgumentException e) {
        throw error(row.get(column.index()), String.valueOf(e.getMessage()));
      }
    }
  }

  /** Returns NaN for a cell without a value. */
  private double valueOf(String cell) {
    if (numbers.isPlain(cell)) {
      return NumberInput.parseDouble(cell, /* useFastParser= */ true);
    }
    if (INFINITY.matcher(cell).matches()) {
      return cell.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
    }
    if (SheetNumbers.isMissing(cell)) {
      return Double.NaN;
    }
    SheetNumbers.Value value = numbers.read(cell, separator);
    if (!value.unit().equals(SheetWords.Unit.NONE)) {
      // 45% can stand for 45 or for 0.45, and 1.2 s for 1.2 or for 1200.
      throw new IllegalArgumentException(
          MetricsSheet.quoted(cell)
              + " is formatted, so the stored value is unknown; export plain numbers, in Grafana with 'Formatted data' off");
    }
    return value.number();
  }

  private long millis(SheetTable table, List<Cell> row, int column) throws BadFileException {
    String written = table.time(row, column);
    String title = table.headers().get(column);
    try {
      Timestamp time =
          Timestamp.parse(written)
              .orElseThrow(() -> new DateTimeException("is not a time; correct or remove the row"));
      hasLocalTimes = hasLocalTimes || SheetTimes.statedZone(time, title).isEmpty();
      return times.millis(time, title, List.of());
    } catch (DateTimeException e) {
      throw error(
          row.get(Math.min(column, row.size() - 1)),
          MetricsSheet.quoted(written) + " " + e.getMessage());
    }
  }

  private int lineOf(Cell cell) {
    return linesBeforeBatch + cell.line();
  }

  private BadFileException error(Cell cell, String message) {
    return new BadFileException(
        List.of(new Problem(file, lineOf(cell), cell.column(), "", message)));
  }
}

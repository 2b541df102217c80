package dev.skew.rehearse.incident.sheet;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.CsvSource;
import dev.skew.kernel.text.CsvSource.Cell;
import dev.skew.kernel.text.Listing;
import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.Timestamp;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.rehearse.incident.sheet.SheetSeries.Sample;
import dev.skew.rehearse.incident.sheet.SheetTable.Role;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the series of services from a CSV file of Grafana or a spreadsheet. */
public final class MetricsSheet {
  /** Callers must refuse a larger file. */
  public static final int MAX_BYTES = 32 << 20;

  /** How much of a file {@link #isSheet} and {@link #isTable} examine. */
  public static final int HEAD_BYTES = 1 << 17;

  static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');
  static final String EXPECTED =
      "expected a header, and rows with a time such as 2024-03-05 14:32:00 and numbers";

  private static final int MAX_SERIES = 10_000;
  private static final int MAX_NAME = 1000;
  private static final int MAX_LISTED = 8;
  private static final Map<String, String> REMEDIES =
      Map.of(
          "signal",
          "they name no signal, or have another unit than it. Put errors, latency, requests, cpu or memory in the header, as in \"orders latency (ms)\", or in the name of the file",
          "service",
          "they name no service. Put it in the header, as in \"orders latency\", or in a column called service",
          "rate",
          "they are counters. Export their rate()",
          "text",
          "they hold text. Call the column service or metric if it tells series apart");

  private final String file;
  private final char separator;
  private final SheetTimes times;
  private final SheetNumbers numbers = new SheetNumbers();
  private final Map<List<Object>, SheetSeries> series = new LinkedHashMap<>();
  private final Map<String, Optional<Timestamp>> parsed = new HashMap<>(); // never iterated

  private MetricsSheet(String file, char separator, SheetTimes times) {
    this.file = file;
    this.separator = separator;
    this.times = times;
  }

  /** Whether a file starts with a table of times and numbers. */
  public static boolean isTable(byte[] content) {
    return head(content).isPresent();
  }

  /** Whether it is such a table and cannot be a timeline, which has messages or queries. */
  public static boolean isSheet(byte[] content) {
    return head(content).filter(table -> !isTimeline(table)).isPresent();
  }

  private static boolean isTimeline(SheetTable table) {
    List<String> labels = table.columns(Role.LABEL).stream().map(table::key).toList();
    return table.roles().contains(Role.TEXT)
        || (labels.contains("metric")
            && labels.stream().noneMatch(each -> SheetWords.is(each, "service")));
  }

  private static Optional<SheetTable> head(byte[] content) {
    try {
      String text = decode("", Arrays.copyOf(content, Math.min(content.length, HEAD_BYTES)));
      return separator(text).flatMap(found -> first(text, found));
    } catch (BadFileException notText) {
      return Optional.empty();
    }
  }

  private static String decode(String file, byte[] content) throws BadFileException {
    return normalize(DecodedText.of(file, content).text());
  }

  static String normalize(String text) {
    return text.replace("\ufeff", "")
        .replace('\u00a0', ' ')
        .replace('\u202f', ' ')
        .replace('\u2212', '-');
  }

  /** The one that gives the most columns. A {@code sep=} line counts as a title. */
  private static Optional<Character> separator(String text) {
    ToIntFunction<Character> columns =
        each -> first(text, each).map(table -> table.headers().size()).orElse(0);
    return SEPARATORS.stream()
        .max(Comparator.comparingInt(columns))
        .filter(each -> columns.applyAsInt(each) > 0);
  }

  private static Optional<SheetTable> first(String text, char separator) {
    String sample =
        text.substring(0, Math.min(text.length(), HEAD_BYTES))
            .lines()
            .limit(100)
            .collect(Collectors.joining("\n"));
    return SheetTable.of(CsvSource.parse(sample, separator).records()).stream()
        .findFirst()
        .filter(table -> table.roles().contains(Role.TIME) && table.roles().contains(Role.VALUE));
  }

  /**
   * Adds the series of a file to a store, with the labels of {@link SheetSeries}.
   *
   * @param zone the time zone of times without one
   * @param date the date of times without one, or with an ambiguous one
   * @return a sentence for each group of columns that could not be used
   */
  public static List<String> read(
      String file,
      byte[] content,
      @Nullable ZoneId zone,
      @Nullable LocalDate date,
      TimeSeriesStore target)
      throws BadFileException {
    String text = decode(file, content);
    char separator = separator(text).orElseThrow(() -> DecodedText.refusal(file, EXPECTED));
    MetricsSheet sheet =
        new MetricsSheet(file, separator, new SheetTimes(zone, date, "give the date with --date"));
    CsvSource source = CsvSource.parse(text, separator);
    if (source.unterminated().isPresent()) {
      throw sheet.error(source.unterminated().get(), "unterminated quote; add the closing quote");
    }
    List<SheetTable> tables =
        SheetTable.of(source.records()).stream()
            .filter(each -> each.roles().contains(Role.TIME))
            .toList();
    tables.forEach(sheet::learn);
    for (SheetTable table : tables) {
      sheet.add(table);
    }
    return sheet.store(tables, target);
  }

  private void learn(SheetTable table) {
    List<Integer> timeColumns = table.columns(Role.TIME);
    List<Integer> valueColumns = table.columns(Role.VALUE);
    for (List<Cell> row : table.rows()) {
      timeColumns.forEach(column -> parse(table.time(row, column)).ifPresent(times::learn));
      valueColumns.forEach(column -> numbers.learn(SheetTable.text(row, column)));
    }
  }

  private Optional<Timestamp> parse(String time) {
    return parsed.computeIfAbsent(time, Timestamp::parse);
  }

  private void add(SheetTable table) throws BadFileException {
    List<Integer> labelColumns = table.columns(Role.LABEL);
    List<Integer> valueColumns = table.columns(Role.VALUE);
    for (List<Cell> row : table.rows()) {
      for (Cell extra : row.subList(Math.min(row.size(), table.headers().size()), row.size())) {
        if (!extra.text().isBlank()) {
          throw error(
              extra,
              "more cells than the header has; quote values that contain '" + separator + "'");
        }
      }
      Map<String, String> labels = new TreeMap<>();
      labelColumns.forEach(i -> labels.put(table.key(i), SheetTable.text(row, i)));
      Map<Integer, Long> millis = new HashMap<>(); // never iterated
      for (int column : valueColumns) {
        if (!SheetNumbers.isMissing(SheetTable.text(row, column))) {
          int time = table.timeColumn(column);
          long at = millis.containsKey(time) ? millis.get(time) : millis(table, row, time, labels);
          millis.put(time, at);
          add(row.get(column), at, table.headers().get(column), column, labels);
        }
      }
    }
  }

  private long millis(SheetTable table, List<Cell> row, int column, Map<String, String> labels)
      throws BadFileException {
    String written = table.time(row, column);
    try {
      Timestamp time =
          parse(written)
              .orElseThrow(() -> new DateTimeException("is not a time; correct or remove the row"));
      return times.millis(
          time, table.headers().get(column), List.of(table.headers(), column, labels));
    } catch (DateTimeException e) {
      throw error(
          row.get(Math.min(column, row.size() - 1)), quoted(written) + " " + e.getMessage());
    }
  }

  private void add(Cell cell, long millis, String header, int column, Map<String, String> labels)
      throws BadFileException {
    List<Object> key = List.of(header, column, labels);
    if (!series.containsKey(key)
        && (series.size() >= MAX_SERIES || key.toString().length() > MAX_NAME)) {
      throw error(
          cell,
          "a file can have %d series, with names of %d characters; aggregate them by service"
              .formatted(MAX_SERIES, MAX_NAME));
    }
    try {
      SheetNumbers.Value value = numbers.read(cell.text().strip(), separator);
      SheetSeries target = series.computeIfAbsent(key, any -> new SheetSeries(header, labels));
      if (!target.add(cell, millis, value.number(), value.unit())) {
        throw new IllegalArgumentException("the values above have another kind of unit");
      }
    } catch (IllegalArgumentException e) {
      throw error(cell, quoted(cell.text()) + ": " + e.getMessage());
    }
  }

  private List<String> store(List<SheetTable> tables, TimeSeriesStore target)
      throws BadFileException {
    Map<String, Set<String>> unused = new TreeMap<>();
    BiConsumer<String, String> skip =
        (reason, name) ->
            unused.computeIfAbsent(reason, any -> new LinkedHashSet<>()).add(quoted(name));
    List<String> title = SeriesName.ofFile(file);
    Map<Labels, List<Sample>> assigned = new LinkedHashMap<>();
    series.values().forEach(each -> skip.accept(each.store(title, assigned), each.title()));
    for (var each : assigned.entrySet()) {
      store(each.getKey(), each.getValue(), target);
    }
    tables.forEach(
        table ->
            table.columns(Role.TEXT).forEach(i -> skip.accept("text", table.headers().get(i))));
    unused.remove("");
    String note = "%s: ignored %s, because %s.";
    return unused.entrySet().stream()
        .map(each -> note.formatted(file, listed(each.getValue()), REMEDIES.get(each.getKey())))
        .toList();
  }

  /** The samples can come from several columns or tables with the same name. */
  private void store(Labels labels, List<Sample> samples, TimeSeriesStore target)
      throws BadFileException {
    samples.sort(Comparator.comparingLong(Sample::millis));
    Sample before = null;
    for (Sample each : samples) {
      if (before != null && before.millis() == each.millis() && before.value() != each.value()) {
        throw error(
            each.cell(),
            "%s: line %d has %s for the same series and time; give each series its own header, add a column such as pod or instance, or write the times with seconds"
                .formatted(
                    quoted(each.cell().text()),
                    before.cell().line(),
                    quoted(before.cell().text())));
      }
      target.offer(labels, each.millis(), each.value());
      before = each;
    }
  }

  /** The first names of series, and the number of the others, for a note. */
  public static String listed(Collection<String> names) {
    return Listing.of(names, MAX_LISTED);
  }

  static String quoted(String text) {
    return "'" + (text.length() > 60 ? text.substring(0, 57) + "..." : text) + "'";
  }

  private BadFileException error(Cell cell, String message) {
    return new BadFileException(
        List.of(new Problem(file, cell.line(), cell.column(), "", message)));
  }
}

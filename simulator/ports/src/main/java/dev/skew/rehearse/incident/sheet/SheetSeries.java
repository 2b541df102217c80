package dev.skew.rehearse.incident.sheet;

import dev.skew.kernel.text.CsvSource.Cell;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.incident.sheet.SheetWords.Unit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Assigns a series of a table to a service and a quantity, and collects its samples. */
public final class SheetSeries {
  /** The metric name of an assigned series. */
  public static final String METRIC = "sheet";

  public static final String SERVICE = "service";

  /** The label with the name of its {@link Quantity}. */
  public static final String QUANTITY = "__quantity";

  /** The label with its base unit, if the file gives one. Percentages are fractions. */
  public static final String UNIT = "__unit";

  /** The label with the HTTP status, if it counts only some of the requests. */
  public static final String STATUS = "__status";

  /** The label with its kind of signal in {@code words.txt}. */
  public static final String SIGNAL = "__signal";

  private static final Pattern LABEL =
      Pattern.compile("([\\w.]{1,100})\\s*=~?\\s*(?:\"([^\"]*+)\"|([^,}\"]*+))");
  private static final Pattern COUNTER =
      Pattern.compile("[a-z][\\w:]*_(total|count|sum|bucket|requests|rq|xx)");

  record Sample(long millis, double value, Cell cell) {}

  private final String title;
  private final String text;
  private final Map<String, String> labels = new TreeMap<>();
  private final List<Sample> samples = new ArrayList<>();
  private String writtenUnit = "";

  /**
   * Creates an empty series.
   *
   * @param cells the values of the columns that tell series apart, by header
   */
  SheetSeries(String header, Map<String, String> cells) {
    title = (String.join(" ", cells.values()) + " " + header).strip();
    String legend = SheetWords.value(cells, "series");
    String name =
        (legend.isEmpty() || !SheetWords.is(header.toLowerCase(Locale.ROOT), "filler")
                ? legend + " " + header
                : legend)
            .strip();
    cells.forEach((key, value) -> labels.put(SheetWords.is(key, "series") ? "" : key, value));
    labels.remove("");
    int open = name.indexOf('{');
    int close = name.lastIndexOf('}');
    boolean hasSelector = open >= 0 && close > open;
    Matcher label = LABEL.matcher(hasSelector ? name.substring(open, close) : "");
    while (label.find()) {
      labels.put(
          label.group(1), Objects.requireNonNullElse(label.group(2), label.group(3)).strip());
    }
    String rest = hasSelector ? name.substring(0, open) + " " + name.substring(close + 1) : name;
    text = (Objects.requireNonNullElse(labels.remove(Labels.NAME), "") + " " + rest).strip();
  }

  String title() {
    return title;
  }

  /** Returns false if earlier values have another kind of unit. */
  boolean add(Cell cell, long millis, double value, Unit unit) {
    if (writtenUnit.isEmpty()) {
      writtenUnit = unit.base();
    }
    samples.add(new Sample(millis, value * unit.factor(), cell));
    return unit.base().isEmpty() || unit.base().equals(writtenUnit);
  }

  /**
   * Stores the samples.
   *
   * @param file the words of the file's name
   * @return what the series lacks for that; empty if it was stored
   */
  String store(List<String> file, Map<Labels, List<Sample>> target) {
    if (COUNTER.matcher(text).matches() && labels.containsKey("instance")) {
      Labels raw = Labels.of(labels).with(Labels.NAME, text);
      target.computeIfAbsent(raw, any -> new ArrayList<>()).addAll(samples);
      return "";
    }
    if (isCumulative()) {
      return "rate";
    }
    String labeled = SheetWords.value(labels, "service");
    String details =
        " " + SheetWords.value(labels, "code") + " " + labels.getOrDefault("quantile", "");
    SeriesName name =
        SeriesName.of(
            text + details,
            labeled.equals(labels.get("pod"))
                ? ServiceNames.ofInstance(labeled)
                : ServiceNames.of(labeled),
            file);
    String signal = name.signal().isEmpty() ? signalOf(writtenUnit, name) : name.signal();
    Unit unit = unit(signal, name);
    Optional<Quantity> quantity = quantity(signal, name, unit.base());
    if (quantity.isEmpty() || name.service().isEmpty()) {
      return quantity.isEmpty() ? "signal" : "service";
    }
    Labels stored =
        Labels.of(labels)
            .with(Labels.NAME, METRIC)
            .with("__column", text)
            .with(SERVICE, name.service())
            .with(QUANTITY, quantity.get().name())
            .with(SIGNAL, signal)
            .with(UNIT, unit.base())
            .with(STATUS, name.first("status"));
    List<Sample> converted = target.computeIfAbsent(stored, any -> new ArrayList<>());
    for (Sample each : samples) {
      double value = each.value * unit.factor();
      converted.add(
          new Sample(each.millis, signal.equals("success") ? 1 - value : value, each.cell));
    }
    return "";
  }

  /** A counter that was exported without {@code rate()} would look like a rising load. */
  private boolean isCumulative() {
    List<Double> values =
        samples.stream()
            .sorted(Comparator.comparingLong(Sample::millis))
            .map(Sample::value)
            .toList();
    return COUNTER.matcher(text).matches()
        && writtenUnit.isEmpty()
        && IntStream.range(1, values.size()).filter(i -> values.get(i) > values.get(i - 1)).count()
            > 0.9 * (values.size() - 1);
  }

  private static String signalOf(String written, SeriesName name) {
    String base = written.isEmpty() ? name.units().map(Unit::base).findFirst().orElse("") : written;
    return base.equals("/s") ? "traffic" : "";
  }

  /** The unit of the cells, of a unit column or of the name. */
  private Unit unit(String signal, SeriesName name) {
    if (!writtenUnit.isEmpty()) {
      return new Unit(writtenUnit, 1);
    }
    Stream<Unit> ratio = Stream.of(new Unit("%", 1)).filter(any -> !name.first("ratio").isEmpty());
    return Stream.of(
            SheetWords.unit(SheetWords.value(labels, "unit")).stream(), name.units(), ratio)
        .flatMap(Function.identity())
        .filter(each -> !each.base().isEmpty() && fits(signal, each.base()))
        .findFirst()
        .orElseGet(() -> impliedUnit(signal, name));
  }

  /** Successes that peak near 1 or 100 are a share, and sums of whole requests are per sample. */
  private Unit impliedUnit(String signal, SeriesName name) {
    double peak = samples.stream().mapToDouble(Sample::value).max().orElse(0);
    double whole = peak > 1 ? 100 : 1;
    if (signal.equals("success") && peak <= whole) {
      boolean isShare = peak >= 0.9 * whole || name.words().contains("availability");
      return isShare ? new Unit("%", 1 / whole) : Unit.NONE;
    }
    long[] times = samples.stream().mapToLong(Sample::millis).distinct().sorted().toArray();
    long[] steps =
        IntStream.range(1, times.length).mapToLong(i -> times[i] - times[i - 1]).sorted().toArray();
    long step = steps.length == 0 ? 0 : steps[(steps.length - 1) / 2];
    boolean isCount =
        name.words().contains("sum") && samples.stream().allMatch(each -> each.value % 1 == 0);
    return signal.equals("traffic") && isCount && step > 0 ? new Unit("/s", 1e3 / step) : Unit.NONE;
  }

  private static boolean fits(String signal, String base) {
    return base.matches(
        switch (signal) {
          case "cpu" -> "|%|cores";
          case "memory" -> "|%|B";
          case "errors" -> "|%|/s";
          case "success" -> "%";
          case "latency" -> "|s";
          case "traffic" -> "|/s";
          default -> "(?!)"; // matches nothing
        });
  }

  private static Optional<Quantity> quantity(String signal, SeriesName name, String base) {
    String status = name.first("status");
    if (!fits(signal, base) || (signal.equals("errors") && status.matches("[^5].*"))) {
      return Optional.empty();
    }
    return Optional.of(
        switch (signal) {
          case "cpu" -> Quantity.CPU;
          case "memory" -> Quantity.MEMORY;
          case "latency" -> percentile(name.first("percentile", "number"));
          case "traffic" -> status.startsWith("5") ? Quantity.FAILURES : Quantity.TRAFFIC;
          default ->
              base.equals("/s")
                      || (base.isEmpty() && !status.isEmpty() && name.first("rate").isEmpty())
                  ? Quantity.FAILURES
                  : Quantity.ERRORS;
        });
  }

  private static Quantity percentile(String word) {
    String digits = word.replace("median", "50").replaceAll("^0\\.|\\D", "");
    return digits.isEmpty()
        ? Quantity.LATENCY
        : Quantity.valueOf("P" + digits + (digits.length() == 1 ? "0" : ""));
  }
}

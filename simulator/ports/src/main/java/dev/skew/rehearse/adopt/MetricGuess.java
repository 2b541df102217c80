package dev.skew.rehearse.adopt;

import dev.skew.kernel.text.BundledText;
import dev.skew.observe.binding.Binding;
import dev.skew.rehearse.scenario.MetricPresets;
import dev.skew.world.meter.Signal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The signal that the name of a team's own metric suggests, by the table {@code metric-names.txt}.
 *
 * @param name the name, without the suffixes of a histogram
 * @param where the attributes that its series must have, such as a status of 5xx
 * @param meaning a phrase for the user who reviews it
 */
public record MetricGuess(
    String name,
    Signal signal,
    Binding.Form form,
    Binding.Unit unit,
    Map<String, String> where,
    String meaning) {
  private static final Pattern SUFFIX = Pattern.compile("_(bucket|sum|count)$");
  private static final Pattern MILLISECONDS = Pattern.compile("_(ms|millis|milliseconds)(_|$)");
  private static final String UNCLEAR = "unclear";

  private record Row(
      String signal, String kind, String where, String regex, Pattern name, String meaning) {}

  private static final List<Row> ROWS =
      BundledText.lines(MetricGuess.class, "metric-names.txt").stream()
          .map(line -> line.split(" +", 5))
          .map(
              words ->
                  new Row(
                      words[0],
                      words[1],
                      words[2],
                      words[3],
                      Pattern.compile(words[3], Pattern.CASE_INSENSITIVE),
                      words[4]))
          .toList();

  /**
   * Returns empty if the meaning is unclear, or the name belongs to a known exporter.
   *
   * @param sample the name of a series, such as {@code latency_seconds_bucket}
   */
  public static Optional<MetricGuess> of(String sample) {
    // Applications name the pool of node-postgres after its package.
    boolean isOfExporter = KnownSeries.hasExporterPrefix(sample) && !sample.startsWith("pg_pool_");
    if (sample.length() > 200 || isOfExporter) {
      return Optional.empty();
    }
    return firstOf(ROWS, sample);
  }

  /** The guess for a metric that is the team's own, although a library has one of its name. */
  static Optional<MetricGuess> ofNamesake(String sample) {
    return firstOf(ROWS.stream().filter(row -> !row.signal.equals(UNCLEAR)).toList(), sample);
  }

  /** The meaning that a binding states. */
  public static MetricGuess of(Binding binding, String meaning) {
    Map<String, String> where = new TreeMap<>();
    binding.where().forEach((attribute, regex) -> where.put(attribute, regex.pattern()));
    return new MetricGuess(
        binding.name(), binding.signal(), binding.form(), binding.unit(), where, meaning);
  }

  /** The guess for a metric of a product's preset that has other labels than the preset's. */
  static Optional<MetricGuess> ofRelabeled(String sample, List<Selection> uses) {
    for (String preset : MetricPresets.PRODUCTS) {
      for (Binding each : MetricPresets.bindingsOf(preset)) {
        if (each.sampleNames().contains(sample)
            && each.labels().values().stream().anyMatch(rule -> rule.variables().contains("queue"))
            && uses.stream()
                .flatMap(use -> use.labels().stream())
                .filter(label -> !each.labels().containsKey(label))
                .flatMap(LabelKinds::attributes)
                .anyMatch("queue"::equals)) {
          return Optional.of(
              of(each, "as in the preset " + preset + ", with another label for the queue"));
        }
      }
    }
    return Optional.empty();
  }

  /** The guess for a counter whose name says nothing, but which rules select by HTTP status. */
  static Optional<MetricGuess> ofStatuses(String sample) {
    return sample.length() <= 200
            && sample.endsWith("_total")
            && !KnownSeries.hasExporterPrefix(sample)
            && ROWS.stream().noneMatch(row -> row.name.matcher(sample).matches())
        ? Optional.of(
            new MetricGuess(
                sample,
                Signal.REQUEST_DURATION,
                Binding.Form.COUNTER,
                Binding.Unit.SECONDS,
                Map.of(),
                "requests that a service answered, because rules select HTTP statuses of it"))
        : Optional.empty();
  }

  private static Optional<MetricGuess> firstOf(List<Row> rows, String sample) {
    String family = SUFFIX.matcher(sample).replaceFirst("");
    for (Row row : rows) {
      boolean isHistogram = row.kind.equals("histogram");
      String name = isHistogram ? family : sample;
      if (row.name.matcher(name).matches() && !(isHistogram && family.equals(sample))) {
        return row.signal.equals(UNCLEAR) ? Optional.empty() : Optional.of(of(name, row));
      }
    }
    return Optional.empty();
  }

  private static MetricGuess of(String name, Row row) {
    String[] where = row.where.split("=", 2);
    return withUnitOf(
        name,
        Signal.valueOf(row.signal.toUpperCase(Locale.ROOT)),
        Binding.Form.valueOf(row.kind.toUpperCase(Locale.ROOT)),
        where.length == 2 ? Map.of(where[0], where[1]) : Map.of(),
        row.meaning);
  }

  /** Takes the unit from the name. */
  static MetricGuess withUnitOf(
      String name, Signal signal, Binding.Form form, Map<String, String> where, String meaning) {
    boolean isMillis =
        signal.isTime() && form != Binding.Form.COUNTER && MILLISECONDS.matcher(name).find();
    return new MetricGuess(
        name,
        signal,
        form,
        isMillis ? Binding.Unit.MILLISECONDS : Binding.Unit.SECONDS,
        where,
        meaning);
  }

  /** The attribute of its signal that a label of this name stands for, if any. */
  public Optional<String> attributeOf(String label) {
    return LabelKinds.attributes(label).filter(signal.attributes()::contains).findFirst();
  }
}

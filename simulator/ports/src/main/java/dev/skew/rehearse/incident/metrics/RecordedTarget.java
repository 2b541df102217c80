package dev.skew.rehearse.incident.metrics;

import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The series of one scrape target. */
public final class RecordedTarget {
  static final RecordedTarget NONE = new RecordedTarget(Map.of());

  private static final Pattern ADDRESS =
      Pattern.compile("^(?:\\w+://)?(?:\\[(.*)]|(.*?))(?::(\\d+))?(?:/.*)?\\z", Pattern.DOTALL);

  private static final List<String> CLUSTER_LABELS =
      Stream.concat(
              Stream.of("job", "cluster", "namespace"),
              ServerRole.SYSTEMS.stream().flatMap(role -> role.spec().clusterLabels.stream()))
          .toList();

  private static final List<String> CLOCKS =
      Stream.concat(
              Stream.of(MetricNames.TIME),
              ServerRole.SYSTEMS.stream().map(role -> role.spec().uptimeMetric))
          .toList();

  private final Map<String, Map<Labels, Curve>> byMetric = new TreeMap<>();
  private final Labels labels;
  private final Curve scrapes;
  private final long intervalMillis;

  RecordedTarget(Map<Labels, Curve> series) {
    series.forEach(
        (key, curve) -> {
          if (!curve.isEmpty()) {
            byMetric.computeIfAbsent(key.metric(), name -> new TreeMap<>()).put(key, curve);
          }
        });
    this.labels = commonLabels();
    this.scrapes =
        max(MetricNames.UP).orElse(Curve.merge(series.values(), Math::max).map(value -> 1));
    this.intervalMillis = scrapes.spacingMillis();
  }

  /** Groups series by target. A pod remains the same target when its address changes. */
  static List<RecordedTarget> all(SeriesSource source, long fromMillis, long toMillis) {
    Map<String, Map<Labels, Curve>> grouped = new TreeMap<>();
    for (String name : MetricNames.OF_SERVERS) {
      List<LabelMatcher> matchers = List.of(LabelMatcher.equal(Labels.NAME, name));
      for (Series series : source.select(matchers, fromMillis, toMillis)) {
        grouped
            .computeIfAbsent(key(series.labels()), key -> new TreeMap<>())
            .put(series.labels(), Curve.of(series, fromMillis, toMillis));
      }
    }
    return grouped.values().stream()
        .map(RecordedTarget::new)
        .filter(each -> each.intervalMillis > 0)
        .toList();
  }

  static String key(Labels labels) {
    String instance = labels.get("instance");
    return group(labels)
        + " "
        + (labels.has("pod") ? labels.get("pod") + ":" + address(instance).group(3) : instance);
  }

  /** The labels that distinguish clusters. */
  static Labels group(Labels labels) {
    return labels.keeping(CLUSTER_LABELS);
  }

  /** An address without its scheme, port and path. */
  static String host(String address) {
    MatchResult parts = address(address);
    return Objects.requireNonNullElse(parts.group(1), parts.group(2));
  }

  /** The pattern matches any text. */
  private static MatchResult address(String text) {
    return ADDRESS.matcher(text).results().findFirst().orElseThrow();
  }

  /** The target labels: those of the earliest {@code up}, or else those that all series have. */
  private Labels commonLabels() {
    if (has(MetricNames.UP)) {
      return Collections.min(
              series(MetricNames.UP).entrySet(),
              Comparator.comparingLong(each -> each.getValue().time(0)))
          .getKey()
          .withoutName();
    }
    List<Labels> all = byMetric.values().stream().flatMap(each -> each.keySet().stream()).toList();
    if (all.isEmpty()) {
      return Labels.EMPTY;
    }
    Map<String, String> common = new TreeMap<>(all.get(0).withoutName().toMap());
    all.forEach(each -> common.keySet().retainAll(each.names()));
    return Labels.of(common);
  }

  Labels labels() {
    return labels;
  }

  String instance() {
    return labels.has("instance") ? labels.get("instance") : labels.get("pod");
  }

  boolean isPresent() {
    return intervalMillis > 0;
  }

  public long intervalMillis() {
    return intervalMillis;
  }

  /** {@code up}, or 1 at every scrape if the data does not have that series. */
  public Curve scrapes() {
    return scrapes;
  }

  public boolean has(String metric) {
    return byMetric.containsKey(metric);
  }

  boolean hasPrefix(String prefix) {
    return byMetric.keySet().stream().anyMatch(name -> name.startsWith(prefix));
  }

  public Map<Labels, Curve> series(String metric) {
    return byMetric.getOrDefault(metric, Map.of());
  }

  /** The largest value of a metric's series at each scrape. */
  public Curve max(String metric) {
    return Curve.merge(series(metric).values(), Math::max);
  }

  /** The largest value at each scrape of a metric with several names. */
  public Curve max(List<String> names) {
    return names.stream().map(this::max).reduce(Curve.EMPTY, Curve::orElse);
  }

  public Curve sum(String metric) {
    return Curve.merge(series(metric).values(), Double::sum);
  }

  /** The sum of the series whose label has one of the values. */
  public Curve sum(String metric, String label, String... values) {
    return Curve.merge(having(metric, label, values), Double::sum);
  }

  /** The largest value among them. */
  public Curve max(String metric, String label, String... values) {
    return Curve.merge(having(metric, label, values), Math::max);
  }

  private List<Curve> having(String metric, String label, String... values) {
    return series(metric).entrySet().stream()
        .filter(each -> List.of(values).contains(each.getKey().get(label)))
        .map(Map.Entry::getValue)
        .toList();
  }

  /** The values of a label, in the order of their first samples. */
  public List<String> values(String metric, String label) {
    return series(metric).entrySet().stream()
        .sorted(Comparator.comparingLong(each -> each.getValue().time(0)))
        .map(each -> each.getKey().get(label))
        .filter(value -> !value.isEmpty())
        .distinct()
        .toList();
  }

  /** The mean observation in each scrape interval that has one. */
  Curve mean(Curve sum, Curve count) {
    return sum.increases(intervalMillis)
        .with(count.increases(intervalMillis), (time, n) -> time / n);
  }

  /** The mean of a histogram or summary, over the series with a label value. */
  public Curve mean(String family, String label, String... values) {
    return mean(
        sum(family + MetricNames.SUM, label, values),
        sum(family + MetricNames.COUNT, label, values));
  }

  /** This target as a scraper would have seen it at the given times. */
  RecordedTarget sampledAt(Curve times) {
    Curve scrapeTimes = scrapes.compute(time -> (double) time);
    Curve used = times.compute(time -> scrapeTimes.at(time, 2 * intervalMillis));
    return map(
        (key, curve) -> used.compute(time -> valueAt(key, curve, (long) used.at(time, 0), time)));
  }

  /** Clocks advance between scrapes. */
  private static double valueAt(Labels series, Curve curve, long scrapeMillis, long millis) {
    double elapsed = CLOCKS.contains(series.metric()) ? (millis - scrapeMillis) / 1000.0 : 0;
    return curve.at(scrapeMillis, 0) + elapsed;
  }

  /**
   * Keeps every nth step of a range query, so that each one has a new scrape. A step below the
   * scrape interval repeats samples, which would look like stalled counters.
   */
  RecordedTarget withoutRepeats() {
    List<Curve> changes =
        byMetric.values().stream()
            .flatMap(each -> each.values().stream())
            .map(curve -> curve.changes(intervalMillis).map(by -> by == 0 ? Double.NaN : 1))
            .toList();
    // The time from each change to the previous one.
    Curve distances = Curve.merge(changes, Math::max).gaps();
    // With few changes, the series are too constant to reveal the scrape interval.
    if (distances.size() < 8) {
      return this;
    }
    long spacing = (long) Math.min(distances.quantile(0.8), distances.median() + intervalMillis);
    return map((key, curve) -> curve.without(time -> (time - scrapes.time(0)) % spacing != 0));
  }

  private RecordedTarget map(BiFunction<Labels, Curve, Curve> function) {
    Map<Labels, Curve> all = new TreeMap<>();
    byMetric.values().forEach(all::putAll);
    all.replaceAll(function);
    return new RecordedTarget(all);
  }
}

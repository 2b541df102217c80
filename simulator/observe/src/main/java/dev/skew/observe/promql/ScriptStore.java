package dev.skew.observe.promql;

import dev.skew.observe.promql.PromqlScript.Load;
import dev.skew.observe.promql.PromqlScript.Row;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Series defined by tests, whose samples begin at the epoch. */
public final class ScriptStore implements SeriesSource {

  private final Map<Labels, NavigableMap<Long, Double>> series = new TreeMap<>();
  private final Set<Labels> natives = new TreeSet<>();
  private boolean isAllNative;

  /**
   * Adds a series in the notation of Prometheus's tests.
   *
   * @param labels the labels, in selector syntax: {@code up{job="etcd"}}
   * @param values the values, in expanding notation: {@code 1 2 _ stale 0+10x5}
   * @throws IllegalArgumentException for invalid values
   * @throws PromqlParseException for invalid labels
   */
  public void load(String labels, String values, long intervalMillis, Mode mode) {
    add(labels(labels, mode), ScriptValues.read(values), intervalMillis);
  }

  /** Adds a series, but not its samples after a time. */
  public void load(String labels, String values, long intervalMillis, Mode mode, long untilMillis) {
    long needed = untilMillis / Math.max(1, intervalMillis) + 1;
    add(labels(labels, mode), ScriptValues.read(values, needed), intervalMillis);
  }

  /**
   * Parses the labels of a series that is written as a selector.
   *
   * @throws PromqlParseException if the text is invalid
   */
  public static Labels labels(String series, Mode mode) {
    return Parser.labels(series, mode);
  }

  void load(Load load) {
    isAllNative |= load.isNative();
    Map<Labels, double[]> last = new HashMap<>();
    for (Row row : load.rows()) {
      if (row.isNative()) {
        natives.add(row.labels());
      } else {
        last.put(row.labels(), row.values());
      }
    }
    last.forEach((labels, values) -> add(labels, values, load.intervalMillis()));
  }

  private void add(Labels labels, double[] values, long intervalMillis) {
    NavigableMap<Long, Double> samples = series.computeIfAbsent(labels, key -> new TreeMap<>());
    for (int i = 0; i < values.length; i++) {
      if (Column.isPresent(values[i])) {
        samples.put(i * intervalMillis, values[i]);
      }
    }
  }

  /** Whether the matchers select any native histogram; those are not stored. */
  boolean hasNative(List<LabelMatcher> matchers) {
    return isAllNative || natives.stream().anyMatch(each -> matches(each, matchers));
  }

  private static boolean matches(Labels labels, List<LabelMatcher> matchers) {
    return matchers.stream().allMatch(each -> each.matches(labels));
  }

  @Override
  public List<Series> select(List<LabelMatcher> matchers, long fromMillis, long toMillis) {
    List<Series> selected = new ArrayList<>();
    series.forEach(
        (labels, samples) -> {
          if (matches(labels, matchers)) {
            selected.add(new Loaded(labels, samples));
          }
        });
    return selected;
  }

  private record Loaded(Labels labels, NavigableMap<Long, Double> samples) implements Series {

    @Override
    public void read(long fromMillis, long toMillis, Samples into) {
      if (fromMillis <= toMillis) {
        samples.subMap(fromMillis, true, toMillis, true).forEach(into::add);
      }
    }
  }
}

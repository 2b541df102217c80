package dev.skew.history.ruletest;

import dev.skew.history.backtest.Sampling;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import java.util.ArrayList;
import java.util.List;

/** Some series of a history, each limited to the times that a rule reads. It copies no samples. */
public record Excerpt(List<Series> series) implements SeriesSource {
  static final Excerpt EMPTY = new Excerpt(List.of());

  /** A series with only the samples in some ranges, including both ends of each. */
  record Clipped(Series whole, TimeRanges times) implements Series {
    @Override
    public Labels labels() {
      return whole.labels();
    }

    @Override
    public void read(long fromMillis, long toMillis, Samples into) {
      for (TimeRange range : times.list()) {
        long from = Math.max(fromMillis, range.fromMillis());
        long to = Math.min(toMillis, range.toMillis());
        if (from <= to) {
          whole.read(from, to, into);
        }
      }
    }

    Clipped union(Clipped other) {
      return new Clipped(whole, times.union(other.times));
    }
  }

  /** Whether the labels that both have, apart from the metric name, have the same values. */
  static boolean agree(Labels one, Labels other) {
    return one.withoutName().names().stream()
        .allMatch(name -> !other.has(name) || other.get(name).equals(one.get(name)));
  }

  @Override
  public List<Series> select(List<LabelMatcher> matchers, long fromMillis, long toMillis) {
    return series.stream()
        .filter(each -> matchers.stream().allMatch(matcher -> matcher.matches(each.labels())))
        .toList();
  }

  int size() {
    return series.size();
  }

  Excerpt agreeingWith(Labels labels) {
    return new Excerpt(series.stream().filter(each -> agree(labels, each.labels())).toList());
  }

  /** Leaves out up to {@code count} series from an index on. */
  Excerpt without(int index, int count) {
    List<Series> rest = new ArrayList<>(series);
    rest.subList(index, Math.min(index + count, size())).clear();
    return new Excerpt(rest);
  }

  long firstMillis() {
    return series.stream()
        .mapToLong(each -> Sampling.readAll(each).millisAt(0))
        .min()
        .orElseThrow();
  }
}

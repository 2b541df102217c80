package dev.skew.history.backtest;

import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;

/** Derives scrape intervals and the presence of series from sample timestamps. */
public final class Sampling {
  private static final int NEIGHBORS = 5;

  /** A median is taken from at most this many evenly spread intervals. */
  private static final int MAX_INTERVALS = 1_001;

  private Sampling() {}

  public static Samples readAll(Series series) {
    return Samples.of(series, Long.MIN_VALUE / 2, Long.MAX_VALUE / 2);
  }

  /** The shortest median interval of any series; empty if none has two samples. */
  public static OptionalLong shortestInterval(List<Series> series) {
    return series.stream()
        .map(Sampling::readAll)
        .flatMapToLong(samples -> interval(samples).stream())
        .min();
  }

  /** The median interval; empty without two samples. */
  static OptionalLong interval(Samples samples) {
    return medianInterval(samples, 0, samples.size() - 1);
  }

  /** The median interval around a sample, which follows changes of the scrape interval. */
  public static OptionalLong intervalAt(Samples samples, int index) {
    return medianInterval(
        samples,
        Math.max(0, index - NEIGHBORS),
        Math.min(samples.size() - 1, index + 1 + NEIGHBORS));
  }

  private static OptionalLong medianInterval(Samples samples, int first, int last) {
    if (last <= first) {
      return OptionalLong.empty();
    }
    long[] intervals = new long[Math.min(last - first, MAX_INTERVALS)];
    for (int i = 0; i < intervals.length; i++) {
      int index = first + (int) ((long) i * (last - first) / intervals.length);
      intervals[i] = samples.millisAt(index + 1) - samples.millisAt(index);
    }
    Arrays.sort(intervals);
    return OptionalLong.of(intervals[(intervals.length - 1) / 2]);
  }

  /** When any of the series has samples that are at most the tolerance apart. */
  public static TimeRanges presence(List<Series> series, long toleranceMillis) {
    TimeRanges all = TimeRanges.NONE;
    for (Series each : series) {
      all = all.union(visibility(readAll(each), toleranceMillis));
    }
    return all.shift(0, 1 - toleranceMillis);
  }

  /** When an instant selector returns the series. */
  public static TimeRanges visibility(Samples samples, long lookbackMillis) {
    List<TimeRange> ranges = new ArrayList<>();
    long from = Long.MIN_VALUE;
    long to = Long.MIN_VALUE;
    for (int i = 0; i < samples.size(); i++) {
      long at = samples.millisAt(i);
      if (Samples.isStale(samples.valueAt(i))) {
        to = Math.min(to, at);
        continue;
      }
      if (at > to) {
        ranges.add(new TimeRange(from, to));
        from = at;
      }
      to = at + lookbackMillis;
    }
    ranges.add(new TimeRange(from, to));
    return new TimeRanges(ranges);
  }
}

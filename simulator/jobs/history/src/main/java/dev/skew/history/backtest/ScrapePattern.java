package dev.skew.history.backtest;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * What the timestamps of one series in a file show.
 *
 * @param intervalMillis the median; empty for a single sample
 * @param isRegular whether most samples are a whole number of intervals apart
 * @param stretches the samples, divided where one is missing
 * @param dumpedMarkers the times of the samples that stand for staleness markers
 */
record ScrapePattern(
    Labels labels,
    int size,
    OptionalLong intervalMillis,
    boolean isRegular,
    List<Stretch> stretches,
    List<Long> dumpedMarkers) {
  /** A sample is missing if the next comes later than this many intervals. */
  static final double MAX_INTERVALS = 1.5;

  private static final double JITTER_RATIO = 0.1;

  /**
   * Consecutive samples.
   *
   * @param intervalMillis that around the last one; 0 if it is unknown
   */
  record Stretch(long firstMillis, long lastMillis, long intervalMillis) {}

  /**
   * Finds the pattern of a series, and divides its samples where they are further apart than the
   * lookback.
   */
  static ScrapePattern of(Series series, long lookbackMillis) {
    Samples samples = Sampling.readAll(series);
    OptionalLong median = Sampling.interval(samples);
    List<Stretch> stretches = new ArrayList<>();
    long interval = median.orElse(0);
    long first = samples.millisAt(0);
    int irregular = 0;
    for (int i = 0; i + 1 < samples.size(); i++) {
      long distance = samples.millisAt(i + 1) - samples.millisAt(i);
      if (Math.abs(distance - interval) > JITTER_RATIO * interval) {
        interval = Sampling.intervalAt(samples, i).orElseThrow();
        double scrapes = (double) distance / interval;
        if (Math.abs(scrapes - Math.rint(scrapes)) > JITTER_RATIO) {
          irregular++;
        }
      }
      if (distance > MAX_INTERVALS * interval || distance > lookbackMillis) {
        stretches.add(new Stretch(first, samples.millisAt(i), interval));
        first = samples.millisAt(i + 1);
      }
    }
    stretches.add(new Stretch(first, samples.millisAt(samples.size() - 1), interval));
    return new ScrapePattern(
        series.labels(),
        samples.size(),
        median,
        irregular <= samples.size() / 4,
        stretches,
        dumpedMarkers(samples));
  }

  /** promtool dumps a marker as NaN. Unlike a NaN value, a marker always follows a number. */
  private static List<Long> dumpedMarkers(Samples samples) {
    List<Long> found = new ArrayList<>();
    for (int i = 1; i < samples.size(); i++) {
      if (Double.isNaN(samples.valueAt(i))) {
        if (Double.isNaN(samples.valueAt(i - 1))) {
          return List.of();
        }
        found.add(samples.millisAt(i));
      }
    }
    return found;
  }
}

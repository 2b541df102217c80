package dev.skew.observe.ruletest;

import dev.skew.observe.telemetry.FloatText;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;

/**
 * Converts the series of a run to test notation, which starts at the epoch and has no scrape
 * offsets.
 *
 * <p>Each scrape moves to the middle of its interval. A sample exactly at an evaluation time, which
 * is rare in production, would be in two windows in Prometheus 2 but one in Prometheus 3.
 */
record TestSeries(ScrapedRun run) {

  private static final double MICROS_PER_SECOND = 1e6;

  /** The time between two values; every other value is a gap. */
  long intervalMillis() {
    return run.scrapeMillis() / 2;
  }

  /** Returns the values of a series: {@code _ 1 _ 2 _ stale}. */
  String values(Series series) {
    boolean isTimestamp = series.labels().metric().matches(".*(^|_)time(stamp)?_seconds");
    Samples samples = Samples.of(series, run.startMillis(), run.endMillis());
    StringBuilder text = new StringBuilder();
    long next = 0;
    for (int i = 0; i < samples.size(); i++) {
      long scrape = (samples.millisAt(i) - run.startMillis()) / run.scrapeMillis();
      for (; next < scrape; next++) {
        text.append("_ _ ");
      }
      if (next == scrape) {
        double value = samples.valueAt(i);
        text.append("_ ")
            .append(text(isTimestamp ? shifted(value, samples.millisAt(i), scrape) : value));
        text.append(' ');
        next++;
      }
    }
    return text.toString().strip();
  }

  private static String text(double value) {
    return Samples.isStale(value) ? "stale" : FloatText.plain(value);
  }

  /** Shifts a timestamp value along with its sample, preserving their difference. */
  private double shifted(double seconds, long atMillis, long scrape) {
    if (seconds < run.startMillis() / 2000.0 || Samples.isStale(seconds)) {
      return seconds;
    }
    double toSeconds = (scrape * run.scrapeMillis() + intervalMillis()) / 1000.0;
    return Math.rint((seconds - atMillis / 1000.0 + toSeconds) * MICROS_PER_SECOND)
        / MICROS_PER_SECOND;
  }
}

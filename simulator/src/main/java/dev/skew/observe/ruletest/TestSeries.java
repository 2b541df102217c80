package dev.skew.observe.ruletest;

import dev.skew.observe.telemetry.FloatText;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;

/**
 * Series of a run in the notation of tests, whose time begins at the epoch and knows no offsets.
 *
 * <p>Each scrape moves to the middle of its interval. At its borders, where rules are evaluated, a
 * sample would be in two windows for Prometheus 2 and in one for Prometheus 3; in life there is
 * none.
 */
record TestSeries(ScrapedRun run) {

  private static final double MICROS = 1e6;

  /** Between two values; every other one is left out. */
  long intervalMillis() {
    return run.scrapeMillis() / 2;
  }

  /** The values of a series in a row: {@code _ 1 _ 2 _ stale}. */
  String values(Series series) {
    boolean isDate = series.labels().metric().matches(".*(^|_)time(stamp)?_seconds");
    Samples samples = new Samples();
    series.read(run.startMillis(), run.endMillis(), samples);
    StringBuilder text = new StringBuilder();
    long next = 0;
    for (int i = 0; i < samples.size(); i++) {
      long scrape = (samples.millisAt(i) - run.startMillis()) / run.scrapeMillis();
      for (; next < scrape; next++) {
        text.append("_ _ ");
      }
      if (next == scrape) {
        double value = samples.valueAt(i);
        text.append("_ ").append(text(isDate ? moved(value, samples.millisAt(i), scrape) : value));
        text.append(' ');
        next++;
      }
    }
    return text.toString().strip();
  }

  private static String text(double value) {
    return Samples.isStale(value) ? "stale" : FloatText.plain(value);
  }

  /** A date keeps its distance from the instant at which it was read. */
  private double moved(double seconds, long atMillis, long scrape) {
    if (seconds < run.startMillis() / 2000.0 || Samples.isStale(seconds)) {
      return seconds;
    }
    double toSeconds = (scrape * run.scrapeMillis() + intervalMillis()) / 1000.0;
    return Math.rint((seconds - atMillis / 1000.0 + toSeconds) * MICROS) / MICROS;
  }
}

package dev.skew.observe.telemetry;

/**
 * A sample as a scraper would store it.
 *
 * @param series all its labels, including the name
 */
public record ScrapedSample(Metric family, Labels series, double value) {

  /** A renamed bucket, sum or count is no longer part of its histogram. */
  ScrapedSample withSeries(Labels other) {
    if (other.metric().equals(series.metric())) {
      return new ScrapedSample(family, other, value);
    }
    Metric renamed =
        family.type() == Metric.Type.HISTOGRAM
            ? Metric.untyped(other.metric(), family.help())
            : family.withName(other.metric());
    return new ScrapedSample(renamed, other, value);
  }
}

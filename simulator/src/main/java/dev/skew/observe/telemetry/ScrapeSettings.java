package dev.skew.observe.telemetry;

import dev.skew.kernel.SimTime;

/**
 * How a scraper goes about it.
 *
 * @param intervalNanos between two scrapes of a target
 * @param timeoutNanos how long a target may take to answer
 * @param offsetSeed sets servers apart that scrape the same targets, as {@code offset_seed} does
 * @param normalizesBounds whether bounds of buckets read {@code 1.0}, as since Prometheus 3, where
 *     exporters say {@code 1}
 */
public record ScrapeSettings(
    long intervalNanos, long timeoutNanos, long offsetSeed, boolean normalizesBounds) {

  /** Every 15 s, as the configuration that Prometheus comes with has it. */
  public static final ScrapeSettings DEFAULT =
      new ScrapeSettings(15 * SimTime.SECOND, 10 * SimTime.SECOND, 0, true);

  public ScrapeSettings {
    if (intervalNanos < SimTime.MILLISECOND || intervalNanos % SimTime.MILLISECOND != 0) {
      throw new IllegalArgumentException(
          "scrape interval must be a whole number of milliseconds, got " + intervalNanos + " ns");
    }
    if (timeoutNanos <= 0 || timeoutNanos > intervalNanos) {
      throw new IllegalArgumentException(
          "scrape timeout must be above 0 and at most the interval of %d ns, got %d ns"
              .formatted(intervalNanos, timeoutNanos));
    }
  }

  /** The same, with targets spread over the interval in another way. */
  public ScrapeSettings withOffsetSeed(long seed) {
    return new ScrapeSettings(intervalNanos, timeoutNanos, seed, normalizesBounds);
  }
}

package dev.skew.observe.telemetry;

import dev.skew.kernel.SimTime;

/**
 * The settings of a scraper.
 *
 * @param intervalNanos the scrape interval
 * @param timeoutNanos the scrape timeout
 * @param offsetSeed varies the scrape offsets between servers, as {@code offset_seed} does
 * @param normalizesBounds whether a bucket bound of {@code 1} is stored as {@code 1.0}, as since
 *     Prometheus 3
 */
public record ScrapeSettings(
    long intervalNanos, long timeoutNanos, long offsetSeed, boolean normalizesBounds) {

  /** Every 15 s, as in the example configuration of Prometheus. */
  public static final ScrapeSettings DEFAULT =
      new ScrapeSettings(15 * SimTime.SECOND, 10 * SimTime.SECOND, 0, /* normalizesBounds= */ true);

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

  /** Returns a copy with different scrape offsets. */
  public ScrapeSettings withOffsetSeed(long seed) {
    return new ScrapeSettings(intervalNanos, timeoutNanos, seed, normalizesBounds);
  }
}

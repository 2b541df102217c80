package dev.skew.observe.telemetry;

import org.jspecify.annotations.Nullable;

/**
 * A target as it stands after its last scrape.
 *
 * @param lastScrape null before the first
 */
public record TargetStatus(Labels labels, @Nullable Scrape lastScrape, TargetConfig config) {

  /**
   * A scrape that has ended.
   *
   * @param tookNanos until the answer, or until the timeout
   * @param answer what had come by then
   */
  public record Scrape(long atMillis, long tookNanos, ScrapeAnswer.Kind answer) {}
}

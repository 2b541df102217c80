package dev.skew.observe.telemetry;

import org.jspecify.annotations.Nullable;

/**
 * The state of a target after its last scrape.
 *
 * @param lastScrape null before the first
 */
public record TargetStatus(Labels labels, @Nullable Scrape lastScrape, TargetConfig config) {

  /**
   * A completed scrape.
   *
   * @param tookNanos until the response or the timeout
   * @param answer the outcome
   */
  public record Scrape(long atMillis, long tookNanos, ScrapeAnswer.Kind answer) {}
}

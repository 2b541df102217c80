package dev.skew.observe.telemetry;

/**
 * The outcome of a scrape request.
 *
 * @param afterNanos how long the scraper waited for it
 */
public record ScrapeAnswer(Kind kind, long afterNanos) {

  /** The type of outcome. */
  public enum Kind {
    /** The target responded with its metrics, which count only within the timeout. */
    PAGE,
    /** Connection refused: the machine is up, but the process is not. */
    REFUSAL,
    /** No response. */
    SILENCE
  }

  /** The target never responds. */
  public static final ScrapeAnswer SILENCE = new ScrapeAnswer(Kind.SILENCE, Long.MAX_VALUE);

  /** A page from an exporter that waits for its server until just before the scrape times out. */
  public static final ScrapeAnswer BEFORE_TIMEOUT = new ScrapeAnswer(Kind.PAGE, Long.MAX_VALUE);

  /** The default {@code --timeout-offset} of such an exporter. */
  private static final long TIMEOUT_OFFSET_NANOS = 250_000_000;

  public ScrapeAnswer {
    if (afterNanos < 0) {
      throw new IllegalArgumentException(
          "scrape duration must not be negative, got " + afterNanos + " ns");
    }
  }

  public static ScrapeAnswer page(long afterNanos) {
    return new ScrapeAnswer(Kind.PAGE, afterNanos);
  }

  public static ScrapeAnswer refusal(long afterNanos) {
    return new ScrapeAnswer(Kind.REFUSAL, afterNanos);
  }

  /** Whether a scraper with this timeout receives the metrics. */
  public boolean isPageWithin(long timeoutNanos) {
    return kind == Kind.PAGE && afterNanos <= timeoutNanos;
  }

  /** Returns the outcome of a request that announces its timeout, as Prometheus does. */
  public ScrapeAnswer withTimeout(long timeoutNanos) {
    return equals(BEFORE_TIMEOUT) ? page(Math.max(0, timeoutNanos - TIMEOUT_OFFSET_NANOS)) : this;
  }
}

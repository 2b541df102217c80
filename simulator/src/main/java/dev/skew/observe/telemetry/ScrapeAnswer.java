package dev.skew.observe.telemetry;

/**
 * What became of the request for a target's metrics.
 *
 * @param afterNanos how long the scraper waited for it
 */
public record ScrapeAnswer(Kind kind, long afterNanos) {

  /** What came back. */
  public enum Kind {
    /** The metrics, if they came within the timeout. */
    PAGE,
    /** A refusal: the machine is there, the process is not. */
    REFUSAL,
    /** Nothing. */
    SILENCE
  }

  /** No answer, however long one waits. */
  public static final ScrapeAnswer SILENCE = new ScrapeAnswer(Kind.SILENCE, Long.MAX_VALUE);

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
}

package dev.skew.observe.telemetry;

/**
 * Declares that the values of a metric are Unix times. A value of 0 means never.
 *
 * @param unitsPerSecond 1 for seconds, and 1000 for milliseconds
 */
public record TimeValue(Kind kind, double unitsPerSecond) {

  /** What rules ask of a time, which decides how it is converted to another clock. */
  public enum Kind {
    /** The reading of a clock. Rules compare it with the time of the scrape, or another reading. */
    CLOCK,
    /** When something started. Rules take any change for a restart. */
    START,
    /** When something happened or is due. Rules ask how far that is from the present. */
    EVENT
  }

  static TimeValue inSeconds(Kind kind) {
    return new TimeValue(kind, 1);
  }
}

package dev.skew.rehearse.incident.metrics;

import dev.skew.rehearse.meter.Units;

/**
 * A period whose bounds are known only to the resolution of the samples. It starts between {@code
 * before} and {@code first}, and ends between {@code last} and {@code after}, all in epoch
 * milliseconds.
 *
 * @param after {@link #OPEN} if it lasts to the end of the data
 * @param samples the number of samples in it
 */
public record Episode(long before, long first, long last, long after, int samples) {
  public static final long OPEN = Long.MAX_VALUE / 2;

  public static Episode startingBetween(long before, long first) {
    return new Episode(before, first, first, OPEN, 1);
  }

  public boolean isOpen() {
    return after == OPEN;
  }

  public Episode startingIn(long earliest, long latest) {
    return new Episode(earliest, latest, Math.max(last, latest), after, samples);
  }

  public Episode endingIn(long earliest, long latest) {
    return new Episode(before, Math.min(first, earliest), earliest, latest, samples);
  }

  /**
   * The episode of a cause that affects every scrape interval that it overlaps, as with a mean
   * latency. It ended within the last affected interval.
   */
  public Episode ofIntervals(long intervalMillis) {
    return isOpen()
        ? this
        : new Episode(before, first, Math.max(first, last - intervalMillis), last, samples);
  }

  /** Whether a time is in the period or within the given margin after it. */
  public boolean covers(long millis, long aftermathMillis) {
    return millis > before && millis <= after + aftermathMillis;
  }

  public boolean overlaps(Episode other, long marginMillis) {
    return before <= other.after + marginMillis && other.before <= after + marginMillis;
  }

  /** Whether both can have the same start and the same end. */
  public boolean coincides(Episode other, long marginMillis) {
    return startsWith(other, marginMillis)
        && last <= other.after + marginMillis
        && other.last <= after + marginMillis;
  }

  /** Whether both can have the same start. */
  boolean startsWith(Episode other, long marginMillis) {
    return before <= other.first + marginMillis && other.before <= first + marginMillis;
  }

  /** Its first and last sample, as {@code from TIME to TIME}. */
  public String fromTo() {
    return "from " + Units.time(first) + " to " + Units.time(last);
  }

  /** Combines two observations of one cause, which narrows its bounds. */
  public Episode narrow(Episode other) {
    long start = Math.min(first, other.first);
    long end = Math.max(last, other.last);
    long earliest = Math.max(before, other.before);
    long latest = Math.min(after, other.after);
    return new Episode(
        earliest < start ? earliest : Math.min(before, other.before),
        start,
        end,
        latest > end ? latest : Math.max(after, other.after),
        Math.max(samples, other.samples));
  }
}

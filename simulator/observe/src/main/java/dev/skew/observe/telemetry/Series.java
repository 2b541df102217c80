package dev.skew.observe.telemetry;

/** One series of a source. */
public interface Series {

  Labels labels();

  /**
   * Appends the samples in a time range, in time order.
   *
   * @param fromMillis the start, since the epoch, inclusive
   * @param toMillis the end, since the epoch, inclusive
   */
  void read(long fromMillis, long toMillis, Samples into);
}

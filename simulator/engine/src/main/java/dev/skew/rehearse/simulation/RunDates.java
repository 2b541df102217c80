package dev.skew.rehearse.simulation;

import dev.skew.kernel.SimTime;

/**
 * Converts between virtual time and the timestamps of a run's monitoring.
 *
 * @param startMillis virtual time zero, since the epoch
 */
public record RunDates(long startMillis) {

  /** Converts virtual time to epoch milliseconds. */
  public long millisAt(long nanos) {
    return startMillis + nanos / SimTime.MILLISECOND;
  }

  /** Converts epoch milliseconds to virtual time. */
  public long nanosAt(long millis) {
    return (millis - startMillis) * SimTime.MILLISECOND;
  }
}

package dev.skew.rehearse.meter;

import java.util.List;

/** How far the running replicas of a data store are behind. It is read once a second. */
public interface Replicas {

  /**
   * The lag of one replica.
   *
   * @param nanos the age of the oldest committed write that the replica lacks; 0 if it lacks none
   * @param delayNanos the lag that the replica is configured to have
   */
  record Lag(long nanos, long delayNanos) {}

  /** The lag of each running replica. */
  List<Lag> lags(long atNanos);

  /** Whether running servers differ in a way that their lag does not show, as after a split. */
  boolean haveDiverged(long atNanos);

  /** Estimated heap usage of its recorded data. */
  default long estimatedBytes() {
    return 0;
  }
}

package dev.skew.rehearse.measure;

import dev.skew.kernel.SimTime;
import java.util.ArrayList;
import java.util.List;

/**
 * The longest time to recover in a run, measured from the end of a fault, or from its start if it
 * has no end. A fault that starts before the recovery does not restart the timer, so a small fault
 * cannot hide a large one. Unhealthy time is attributed to a fault only while it is active.
 */
final class RecoveryTime {

  private static final long NOT_YET = -1;

  private long changedNanos = NOT_YET;
  private long recoveredNanos = NOT_YET;
  private boolean isRecovering; // a fault has ended, without a recovery since
  private long unhealthyNanos; // accumulated before the latest change
  private final List<Recovery> earlier = new ArrayList<>();

  private record Recovery(long endNanos, long nanos) {}

  /**
   * Records the start or end of a fault.
   *
   * @param ends whether it ends
   * @param wasActive whether any fault was active until now
   */
  void onChange(long atNanos, boolean ends, boolean wasActive) {
    if (recoveredNanos != NOT_YET) {
      if (isRecovering || !wasActive) {
        // A shorter recovery before this one is not the longest of any window.
        earlier.removeIf(each -> each.nanos() <= latestNanos());
        earlier.add(new Recovery(recoveredNanos, latestNanos()));
      }
      isRecovering = false;
      unhealthyNanos = 0;
    } else if (changedNanos != NOT_YET && !wasActive) {
      isRecovering = true;
      unhealthyNanos += atNanos - changedNanos;
    }
    isRecovering |= ends;
    changedNanos = atNanos;
    recoveredNanos = NOT_YET;
  }

  /** Records a healthy state; only the first after a change counts. */
  void onHealthy(long atNanos) {
    if (changedNanos != NOT_YET && recoveredNanos == NOT_YET) {
      recoveredNanos = atNanos;
    }
  }

  /** Moves a recovery to a later time, until which the system only looked healthy. */
  void postponeTo(long atNanos) {
    recoveredNanos = recoveredNanos == NOT_YET ? NOT_YET : atNanos;
  }

  /** Revokes a recovery that did not last. */
  void onRelapse() {
    recoveredNanos = NOT_YET;
  }

  /** When a fault last started or ended; negative before the first. */
  long changedNanos() {
    return changedNanos;
  }

  /** Whether it has recovered since the latest change, or there was no fault. */
  boolean isRecovered() {
    return changedNanos == NOT_YET || recoveredNanos != NOT_YET;
  }

  /** Whether a fault has ended, without a recovery since. */
  boolean isRecovering() {
    return isRecovering && !isRecovered();
  }

  /** Whether it had recovered from the latest change before a time. */
  boolean hasRecoveredBefore(long atNanos) {
    return recoveredNanos != NOT_YET && recoveredNanos < atNanos;
  }

  /** The longest recovery time in seconds; infinite if not recovered, 0 without a fault. */
  double seconds() {
    return secondsSince(0);
  }

  /** The same among the recoveries that had not ended before a time. */
  double secondsSince(long fromNanos) {
    if (!isRecovered()) {
      return Double.POSITIVE_INFINITY;
    }
    long longestNanos = recoveredNanos >= fromNanos ? latestNanos() : 0;
    for (Recovery each : earlier) {
      longestNanos = Math.max(longestNanos, each.endNanos() >= fromNanos ? each.nanos() : 0);
    }
    return (double) longestNanos / SimTime.SECOND;
  }

  /** How long it has been unhealthy, if it has not recovered. */
  double unhealthySeconds(long atNanos) {
    return (double) (unhealthyNanos + atNanos - changedNanos) / SimTime.SECOND;
  }

  private long latestNanos() {
    return unhealthyNanos + recoveredNanos - changedNanos;
  }
}

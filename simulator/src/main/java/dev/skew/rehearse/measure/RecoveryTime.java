package dev.skew.rehearse.measure;

import dev.skew.kernel.SimTime;

/**
 * How long it takes until something is well again after faults: from the end of a fault, or from
 * its beginning where it has no end. The longest time of a run counts, and a fault that comes
 * before all is well does not begin the count anew, so that a small one hides no great one. Only
 * what is not well while a fault is in force is put down to that fault.
 */
final class RecoveryTime {

  private static final long NOT_YET = -1;

  private long changedNanos = NOT_YET;
  private long wellNanos = NOT_YET;
  private boolean isRecovering; // a fault has ended, and all was not well since
  private long unwellNanos; // for so long before the latest change
  private long longestNanos;

  /**
   * A fault begins or ends.
   *
   * @param ends whether it ends
   * @param wasInForce whether one was in force until now
   */
  void onChange(long atNanos, boolean ends, boolean wasInForce) {
    if (wellNanos != NOT_YET) {
      if (isRecovering || !wasInForce) {
        longestNanos = Math.max(longestNanos, latestNanos());
      }
      isRecovering = false;
      unwellNanos = 0;
    } else if (changedNanos != NOT_YET && !wasInForce) {
      isRecovering = true;
      unwellNanos += atNanos - changedNanos;
    }
    isRecovering |= ends;
    changedNanos = atNanos;
    wellNanos = NOT_YET;
  }

  /** All is well; only the first time after a change counts. */
  void onWell(long atNanos) {
    if (changedNanos != NOT_YET && wellNanos == NOT_YET) {
      wellNanos = atNanos;
    }
  }

  /** It was well for a while only. */
  void onRelapse() {
    wellNanos = NOT_YET;
  }

  /** When a fault began or ended last; negative before the first. */
  long changedNanos() {
    return changedNanos;
  }

  /** Whether all was well since the latest change, or there was none. */
  boolean isOver() {
    return changedNanos == NOT_YET || wellNanos != NOT_YET;
  }

  /** The longest time in seconds; infinite while something is not well, 0 without a fault. */
  double seconds() {
    if (changedNanos == NOT_YET) {
      return 0;
    }
    return wellNanos == NOT_YET
        ? Double.POSITIVE_INFINITY
        : (double) Math.max(longestNanos, latestNanos()) / SimTime.SECOND;
  }

  /** For how many seconds something has not been well by now, if it is not. */
  double unwellSeconds(long atNanos) {
    return (double) (unwellNanos + atNanos - changedNanos) / SimTime.SECOND;
  }

  private long latestNanos() {
    return unwellNanos + wellNanos - changedNanos;
  }
}

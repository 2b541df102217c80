package dev.skew.system.kubernetes.node;

import dev.skew.kernel.SimTime;

/** The kubelet's delay between attempts: 10 seconds, doubling up to 5 minutes. */
final class BackOff {
  private static final long FIRST_NANOS = 10 * SimTime.SECOND;
  private static final long MAX_NANOS = 5 * SimTime.MINUTE;

  /** After this long without an attempt, it starts over. */
  private static final long RESET_NANOS = 2 * MAX_NANOS;

  private long delayNanos;
  private long attemptNanos;

  /** The time to wait after a failure; zero for the first in a while. */
  long delayNanos(long failedNanos) {
    return failedNanos - attemptNanos > RESET_NANOS ? 0 : delayNanos;
  }

  /** Notes an attempt that follows a failure. */
  void onRetry(long failedNanos, long nowNanos) {
    delayNanos = Math.min(MAX_NANOS, Math.max(FIRST_NANOS, 2 * delayNanos(failedNanos)));
    attemptNanos = nowNanos;
  }
}

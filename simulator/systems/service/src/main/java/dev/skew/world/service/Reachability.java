package dev.skew.world.service;

import dev.skew.kernel.SimTime;

/** Whether a dependency answers, as far as an instance can tell from its own calls. */
final class Reachability {

  /** Stands for the timeout of a ping, since a call may have none. */
  private static final long MAX_SILENCE_NANOS = 10 * SimTime.SECOND;

  private static final long NEVER = Long.MAX_VALUE;

  /** The time from which it counts as unreachable, unless a response arrives. */
  private long lostAtNanos = NEVER;

  void onSent(long nowNanos) {
    lostAtNanos = Math.min(lostAtNanos, nowNanos + MAX_SILENCE_NANOS);
  }

  void onResult(Result result, long nowNanos) {
    lostAtNanos = result.isResponse() ? NEVER : Math.min(lostAtNanos, nowNanos);
  }

  boolean isUp(long nowNanos) {
    return nowNanos < lostAtNanos;
  }
}

package dev.skew.system.postgres.engine;

import dev.skew.kernel.Counts;

/**
 * Decides when sampled traffic grows a pool that opens connections on demand. Brief statements
 * overlap by chance, which those of a sample do not show.
 */
public final class Overlap {

  /** The part of the averages that remains after each statement. */
  private static final double KEPT = 0.97;

  private long lastNanos = -1;
  private double busyNanos;
  private double spanNanos;

  /** The expected number of requests that found all connections busy. */
  private double blocked;

  /** Notes the end of a sample, and returns whether the pool has needed another connection. */
  public boolean add(int count, long tookNanos, int open, long nowNanos) {
    if (count == 1) {
      return false;
    }
    if (lastNanos >= 0) {
      busyNanos = KEPT * busyNanos + (double) count * tookNanos;
      spanNanos = KEPT * spanNanos + Math.max(tookNanos, nowNanos - lastNanos);
    }
    lastNanos = nowNanos;
    double load = busyNanos / Math.max(1, spanNanos);
    blocked += (count - 1) * Counts.erlangB(open, load);
    boolean isNeeded = blocked >= 1;
    blocked = isNeeded ? 0 : blocked;
    return isNeeded;
  }
}

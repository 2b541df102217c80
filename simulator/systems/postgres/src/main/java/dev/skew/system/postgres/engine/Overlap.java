package dev.skew.system.postgres.engine;

import dev.skew.kernel.Counts;

/**
 * Decides when sampled traffic grows a pool that opens connections on demand. Real statements
 * overlap by chance even if they are brief, but a sample runs as one statement and hides that.
 *
 * <p>This class estimates the mean number of busy connections, and from it, by Erlang's B formula,
 * how many real requests would have found all of them busy. The pool grows when that adds up to one
 * request.
 */
public final class Overlap {

  /** The factor by which the two sums decay per sample, so that about the last 30 count. */
  private static final double DECAY = 0.97;

  /** When the last sample ended; -1 before the first. */
  private long lastNanos = -1;

  /** The decaying sum of the time for which real requests held a connection. */
  private double busyNanos;

  /** The decaying sum of the time in which they did so. */
  private double spanNanos;

  /** The expected number of requests that found all connections busy. */
  private double blocked;

  /**
   * Notes the end of a sample.
   *
   * @param count the real requests that the sample stands for
   * @param open the connections of the pool
   * @return whether the pool has needed another connection
   */
  public boolean add(int count, long tookNanos, int open, long nowNanos) {
    if (count == 1) {
      return false;
    }
    if (lastNanos >= 0) {
      busyNanos = DECAY * busyNanos + (double) count * tookNanos;
      spanNanos = DECAY * spanNanos + Math.max(tookNanos, nowNanos - lastNanos);
    }
    lastNanos = nowNanos;
    double meanBusyConnections = busyNanos / Math.max(1, spanNanos);
    int unsimulatedRequests = count - 1;
    blocked += unsimulatedRequests * Counts.erlangB(open, meanBusyConnections);
    if (blocked >= 1) {
      blocked = 0;
      return true;
    }
    return false;
  }
}

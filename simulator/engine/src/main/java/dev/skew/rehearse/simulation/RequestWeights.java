package dev.skew.rehearse.simulation;

import dev.skew.kernel.SimTime;
import dev.skew.world.kv.Weight;

/** The weights of the operations that one process sends to a data store. */
final class RequestWeights {

  /**
   * Requests that have waited for a connection or a worker start together, however rarely they
   * start, so a long average time between them does not apply within a sample.
   */
  private static final long MAX_SPACING_NANOS = 25 * SimTime.MILLISECOND;

  /** The part of the averages that remains after each operation. */
  private static final double KEPT = 0.875;

  private long lastNanos;
  private double recentNanos;
  private double recentRequests;

  /** Notes the start of an operation that stands for a number of requests. */
  Weight next(int count, long nowNanos) {
    recentNanos = KEPT * recentNanos + Math.min(nowNanos - lastNanos, count * MAX_SPACING_NANOS);
    recentRequests = KEPT * recentRequests + count;
    lastNanos = nowNanos;
    return count > 1
        ? new Weight(count, Math.max(1, (long) (recentNanos / recentRequests)))
        : Weight.ONE;
  }
}

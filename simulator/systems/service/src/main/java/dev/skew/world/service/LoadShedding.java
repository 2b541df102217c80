package dev.skew.world.service;

/**
 * The policy by which an instance rejects requests although its queue has room.
 *
 * @param limit the queue length at which {@link Policy#QUEUE_LENGTH} starts to shed
 * @param targetNanos how long {@link Policy#CODEL} lets a request wait while there is a standing
 *     queue
 * @param intervalNanos how long {@link Policy#CODEL} lets a request wait otherwise, and the time
 *     without an empty queue after which it counts as standing
 */
public record LoadShedding(Policy policy, int limit, long targetNanos, long intervalNanos) {

  /** Nothing is shed. The times are those of Maurer's article. */
  public static final LoadShedding OFF =
      new LoadShedding(Policy.NONE, 10, 5_000_000L, 100_000_000L);

  public LoadShedding {
    if (limit < 1 || targetNanos < 1 || intervalNanos < targetNanos) {
      throw new IllegalArgumentException(
          ("limit and target must be positive and the interval not below the target, got %d, %d ns"
                  + " and %d ns")
              .formatted(limit, targetNanos, intervalNanos));
    }
  }

  /** The criterion for shedding. */
  public enum Policy {
    NONE,
    /** Non-critical requests, once the queue has reached the limit. */
    QUEUE_LENGTH,
    /**
     * Requests that have waited too long, by the controlled delay that B. Maurer, "Fail at Scale",
     * ACM Queue 13(8), 2015, derives from CoDel (Nichols and Jacobson 2012).
     */
    CODEL,
    /** Every request that is not critical. */
    NON_CRITICAL
  }

  /** Whether a request is rejected on arrival. */
  boolean rejects(ServiceRequest request, int queueLength) {
    return switch (policy) {
      case NONE, CODEL -> false;
      case QUEUE_LENGTH -> !request.critical() && queueLength >= limit;
      case NON_CRITICAL -> !request.critical();
    };
  }

  /**
   * How long a request that arrives now may wait.
   *
   * @param sinceEmptyNanos the time since the queue was last empty
   */
  long maxWaitNanos(long sinceEmptyNanos) {
    if (policy != Policy.CODEL) {
      return Long.MAX_VALUE;
    }
    return sinceEmptyNanos > intervalNanos ? targetNanos : intervalNanos;
  }
}

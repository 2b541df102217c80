package dev.skew.benchmarks;

/**
 * The hop workload: a fixed number of messages is in flight between 100 entities. Each receiver
 * folds (time, entity) into a hash, then sends a message to a random entity with a random delay.
 * Equal hashes show that two competitors did the same work.
 */
public final class HopWork {

  static final int ENTITIES = 100;

  /** Delays are uniform in 1 to 2^28. */
  private static final int DELAY_BITS = 28;

  private static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;

  private final int pending;
  private final long hops;
  private final long originNanos;
  private final Stopwatch stopwatch = new Stopwatch();

  private long state = 42;
  private long hash = 0x6a09e667f3bcc908L;
  private long delivered;

  /**
   * @param pending the messages in flight at any time
   * @param hops the total number of deliveries
   * @param originNanos the time on the competitor's clock that counts as 0
   */
  HopWork(int pending, long hops, long originNanos) {
    this.pending = pending;
    this.hops = hops;
    this.originNanos = originNanos;
  }

  HopWork(int pending, long hops) {
    this(pending, hops, 0);
  }

  int pending() {
    return pending;
  }

  /** Draws the next recipient; must be called before {@link #drawDelay}. */
  int drawEntity() {
    return (int) (((draw() >>> 32) * ENTITIES) >>> 32);
  }

  /** Draws the delay of the next message. */
  long drawDelay() {
    return 1 + (draw() >>> (Long.SIZE - DELAY_BITS));
  }

  /** Records a delivery; returns false from the last hop on. */
  boolean deliver(long atNanos, int entity) {
    if (delivered == 0) {
      stopwatch.start();
    }
    if (delivered == hops) {
      return false;
    }
    long fact = (atNanos - originNanos) ^ ((long) entity << 56);
    hash = Long.rotateLeft((hash ^ fact) * GOLDEN_GAMMA, 29);
    if (++delivered < hops) {
      return true;
    }
    stopwatch.stop();
    return false;
  }

  boolean isDone() {
    return delivered == hops;
  }

  /** The hash of all deliveries, in order. */
  long trajectory() {
    if (!isDone()) {
      throw new IllegalStateException("stopped after " + delivered + " of " + hops + " hops");
    }
    return hash;
  }

  /** The CPU time from the first hop to the last, excluding startup and shutdown. */
  long costNanos() {
    return stopwatch.costNanos();
  }

  /** SplitMix64, as in Skew's random streams. */
  private long draw() {
    state += GOLDEN_GAMMA;
    long z = (state ^ (state >>> 30)) * 0xbf58476d1ce4e5b9L;
    z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
    return z ^ (z >>> 31);
  }
}

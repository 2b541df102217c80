package dev.skew.world.application;

/** The CPUs that a process may use. */
@FunctionalInterface
public interface Processor {
  /** CPUs that never delay work. */
  Processor UNLIMITED = (nowNanos, workNanos, count) -> workNanos;

  /**
   * Starts a number of equal pieces of work, each on one thread, and returns how long they take.
   */
  long elapsedNanos(long nowNanos, long workNanos, int count);

  /** Frees the CPUs of all unfinished work if it can, and returns whether it did. */
  default boolean withdrawWork(long nowNanos) {
    return false;
  }

  /** The number of CPUs that are currently left for such work. */
  default double cores() {
    return Double.POSITIVE_INFINITY;
  }
}

package dev.skew.world.service;

import dev.skew.world.meter.Histogram;

/** An instance's counters for the calls to one dependency, since its process started. */
@SuppressWarnings("EnumOrdinal") // the ordinal never leaves this object
public final class CallCounters {

  /** The available counters. */
  public enum Counter {
    /** Attempts sent, including retries. */
    ATTEMPTS,
    RETRIES,
    RETRIES_SUCCEEDED,
    /** Retries that the budget denied. */
    RETRIES_OVER_BUDGET,
    /** Calls that reached the retry limit. */
    RETRIES_EXHAUSTED,
    SUCCEEDED,
    FAILED,
    /** Failed attempts that timed out. */
    TIMED_OUT,
    /** Calls that the circuit breaker rejected. */
    NOT_PERMITTED,
    /** Calls that the bulkhead rejected. */
    OVER_BULKHEAD,
    /** Replies, including those that arrived after the timeout. */
    REPLIES,
    /** Calls that got no connection from the pool, or found no instance. */
    NOT_CONNECTED
  }

  private final long[] values = new long[Counter.values().length];
  private final Histogram durations = Histogram.ofRequests();

  /** Failed attempts, and those that the caller could not send. */
  public long failures() {
    return get(Counter.FAILED)
        + get(Counter.NOT_PERMITTED)
        + get(Counter.OVER_BULKHEAD)
        + get(Counter.NOT_CONNECTED);
  }

  public long get(Counter counter) {
    return values[counter.ordinal()];
  }

  void add(Counter counter, int count) {
    values[counter.ordinal()] += count;
  }

  /** The durations of attempts, in seconds; one that timed out counts its whole timeout. */
  public Histogram durations() {
    return durations;
  }
}

package dev.skew.world.service;

import dev.skew.kernel.Horizon;

/**
 * How one service calls another.
 *
 * @param share the fraction of the caller's requests that need the callee
 * @param optional whether a request succeeds without it
 * @param timeoutNanos the timeout of an attempt
 * @param bulkhead the maximum concurrent calls per instance; 0 for no limit
 */
public record EdgeSettings(
    EdgeName name,
    double share,
    boolean optional,
    long timeoutNanos,
    int bulkhead,
    Backoff retry,
    RetryBudget.Settings budget,
    CircuitBreaker.Settings breaker,
    ReadCache.Settings cache,
    OutlierDetector.Settings outliers) {

  /** Longer than any run, but small enough that sums do not overflow. */
  public static final long NO_TIMEOUT_NANOS = Horizon.NANOS;

  public EdgeSettings {
    if (timeoutNanos <= 0 || bulkhead < 0) {
      throw new IllegalArgumentException(
          "timeout must be positive and bulkhead not negative, got "
              + timeoutNanos
              + " ns and "
              + bulkhead);
    }
    if (!(share >= 0 && share <= 1)) {
      throw new IllegalArgumentException("share must be in [0, 1], got " + share);
    }
  }

  /** An edge without outlier detection. */
  public EdgeSettings(
      EdgeName name,
      double share,
      boolean optional,
      long timeoutNanos,
      int bulkhead,
      Backoff retry,
      RetryBudget.Settings budget,
      CircuitBreaker.Settings breaker,
      ReadCache.Settings cache) {
    this(
        name,
        share,
        optional,
        timeoutNanos,
        bulkhead,
        retry,
        budget,
        breaker,
        cache,
        OutlierDetector.Settings.OFF);
  }

  public EdgeSettings withTimeout(long nanos) {
    long wait = Math.min(nanos, NO_TIMEOUT_NANOS);
    return new EdgeSettings(
        name, share, optional, wait, bulkhead, retry, budget, breaker, cache, outliers);
  }

  public EdgeSettings withRetry(Backoff other) {
    return new EdgeSettings(
        name, share, optional, timeoutNanos, bulkhead, other, budget, breaker, cache, outliers);
  }

  public EdgeSettings withBudget(RetryBudget.Settings other) {
    return new EdgeSettings(
        name, share, optional, timeoutNanos, bulkhead, retry, other, breaker, cache, outliers);
  }

  public EdgeSettings withBreaker(CircuitBreaker.Settings other) {
    return new EdgeSettings(
        name, share, optional, timeoutNanos, bulkhead, retry, budget, other, cache, outliers);
  }

  public EdgeSettings withCache(ReadCache.Settings other) {
    return new EdgeSettings(
        name, share, optional, timeoutNanos, bulkhead, retry, budget, breaker, other, outliers);
  }
}

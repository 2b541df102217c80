package dev.skew.world.service;

import dev.skew.kernel.RandomSource;

/**
 * A retry policy: exponential backoff with full jitter (M. Brooker, "Exponential Backoff And
 * Jitter", AWS Architecture Blog, 2015).
 *
 * @param retries the maximum retries after the first attempt
 * @param baseNanos the upper bound of the pause before the first retry, doubled for each further
 *     one
 * @param capNanos the maximum of that bound
 * @param jitter whether the pause is drawn from zero to its bound; without it, callers that fail
 *     together retry together
 */
public record Backoff(int retries, long baseNanos, long capNanos, boolean jitter) {

  public Backoff {
    if (retries < 0 || baseNanos < 0 || capNanos < baseNanos) {
      throw new IllegalArgumentException(
          "retries and base must not be negative, and cap not below base, got %d, %d ns and %d ns"
              .formatted(retries, baseNanos, capNanos));
    }
  }

  /** Whether another attempt is allowed after the given number. */
  boolean allowsAnother(int attempts) {
    return attempts <= retries;
  }

  /**
   * The pause before the next attempt.
   *
   * @param attempts the failed attempts so far, from 1
   */
  long pauseNanos(int attempts, RandomSource random) {
    int doublings = Math.min(attempts - 1, 30);
    // Compares before shifting, to avoid an overflow.
    long grown = baseNanos > capNanos >> doublings ? capNanos : baseNanos << doublings;
    long bound = Math.min(capNanos, grown);
    return jitter && bound > 0 ? random.nextLong(bound + 1) : bound;
  }
}

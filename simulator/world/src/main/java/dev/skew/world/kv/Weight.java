package dev.skew.world.kv;

import static dev.skew.kernel.Checks.check;

/**
 * The real requests that one simulated request stands for. A server executes only the first, and
 * accounts for the others, which end in the same way.
 *
 * @param count the count, at least 1
 * @param spacingNanos the time between their arrivals
 */
public record Weight(int count, long spacingNanos) {

  /** A request that stands only for itself. */
  public static final Weight ONE = new Weight(1, 1);

  public Weight {
    check(count > 0, "a request stands for %d requests", count);
    check(spacingNanos > 0, "requests arrive every %d ns", spacingNanos);
  }

  /** How many have arrived, including the first, when the first has run for some time. */
  public int arrivedAfter(long elapsedNanos) {
    return (int) Math.min(count, 1 + elapsedNanos / spacingNanos);
  }
}

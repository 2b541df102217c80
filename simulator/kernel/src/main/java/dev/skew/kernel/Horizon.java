package dev.skew.kernel;

/**
 * Limits durations that are scaled by a factor.
 *
 * <p>Each fault has a bounded factor, but the factors of overlapping faults multiply without a
 * bound. A conversion to {@code long} then yields {@link Long#MAX_VALUE}, and the next addition
 * overflows. No run lasts until the horizon, so a duration that is cut there still never ends.
 */
public final class Horizon {

  /** A year: longer than any run, but small enough that sums do not overflow. */
  public static final long NANOS = 365 * 24 * 60 * SimTime.MINUTE;

  private Horizon() {}

  public static long limit(long nanos) {
    return Math.min(nanos, NANOS);
  }

  /** Rounds to the nearest nanosecond. */
  public static long round(double nanos) {
    return limit(Math.round(nanos));
  }

  /** Rounds toward zero. */
  public static long truncate(double nanos) {
    return limit((long) nanos);
  }

  /** The total of some equal durations. Neither argument may be negative. */
  public static long times(long nanos, long count) {
    return Math.multiplyHigh(nanos, count) != 0 || nanos * count < 0 ? NANOS : limit(nanos * count);
  }
}

package dev.skew.world.service;

/**
 * Limits retries to a fraction of requests, as Finagle's {@code RetryBudget} does (twitter/finagle,
 * since 6.31). Each request deposits a fraction of a token and each retry withdraws a whole one.
 * Deposits expire, and a reserve lets low-traffic callers retry too.
 */
public final class RetryBudget {

  /** The number of slices of the time to live in Finagle's {@code WindowedAdder}. */
  private static final int SLICES = 10;

  private final double[] balances = new double[SLICES];
  private Settings settings;
  private long slice = -1;

  RetryBudget(Settings settings) {
    this.settings = settings;
  }

  /**
   * The configuration of a budget.
   *
   * @param share retries per request: 0.2 lets 20% of the requests be retried
   * @param minPerSecond the retry rate that is allowed regardless of traffic
   * @param ttlNanos how long a deposit counts
   */
  public record Settings(boolean enabled, double share, double minPerSecond, long ttlNanos) {

    /** Finagle's defaults, switched off. */
    public static final Settings OFF = new Settings(/* enabled= */ false, 0.2, 10, 10_000_000_000L);

    public Settings {
      if (!(share >= 0 && share <= 1_000) || !(minPerSecond >= 0) || ttlNanos < SLICES) {
        throw new IllegalArgumentException(
            ("share must be in [0, 1000], the minimum not below 0 and the time to live be positive,"
                    + " got %s, %s and %d ns")
                .formatted(share, minPerSecond, ttlNanos));
      }
    }
  }

  void configure(Settings newSettings) {
    settings = newSettings;
  }

  /** Records first attempts. */
  void deposit(long nowNanos, int attempts) {
    expire(nowNanos);
    balances[(int) (slice % SLICES)] += attempts * settings.share();
  }

  /** Takes tokens for some retries, and returns how many there were. */
  int withdraw(long nowNanos, int retries) {
    if (!settings.enabled()) {
      return retries;
    }
    expire(nowNanos);
    double tokens = balance() + settings.minPerSecond() * settings.ttlNanos() / 1e9;
    int taken = (int) Math.max(0, Math.min(retries, tokens));
    balances[(int) (slice % SLICES)] -= taken;
    return taken;
  }

  private double balance() {
    double sum = 0;
    for (double each : balances) {
      sum += each;
    }
    return sum;
  }

  /** Expires deposits and withdrawals, one slice at a time. */
  private void expire(long nowNanos) {
    long now = nowNanos / (settings.ttlNanos() / SLICES);
    long first = Math.max(slice + 1, now - SLICES + 1);
    for (long each = first; each <= now; each++) {
      balances[(int) (each % SLICES)] = 0;
    }
    slice = Math.max(slice, now);
  }
}

package dev.skew.world.clock;

/**
 * The initial state of a node's oscillator.
 *
 * @param offsetNanos how far the clock is ahead of true time
 * @param driftPpb how much too fast it runs, in parts per billion
 * @param walk the random walk of the drift
 */
public record ClockProfile(long offsetNanos, long driftPpb, Walk walk) {

  public static final ClockProfile PERFECT = new ClockProfile(0, 0, Walk.NONE);

  /** A larger rate is unrealistic and would overflow the arithmetic. */
  static final long MAX_RATE_PPB = 500_000_000L;

  public ClockProfile {
    if (Math.abs(driftPpb) > MAX_RATE_PPB) {
      throw new IllegalArgumentException(
          "drift must be within 500000 ppm, got " + driftPpb / 1000 + " ppm");
    }
  }

  /** Converts parts per million to parts per billion. */
  public static long ppbOfPpm(double ppm) {
    return Math.round(ppm * 1_000);
  }

  /** Converts milliseconds per minute to parts per billion: +50 ms/min is 833.3 ppm. */
  public static long ppbOfMillisPerMinute(double millis) {
    return Math.round(millis * 1_000_000_000.0 / 60_000);
  }

  /**
   * A random walk of the drift with a reflecting bound, which approximates temperature and aging.
   *
   * @param intervalNanos virtual time between steps, 0 for no walk
   * @param stepPpb standard deviation of one step
   * @param boundPpb the largest magnitude of the walk's part of the drift
   */
  public record Walk(long intervalNanos, long stepPpb, long boundPpb) {

    public static final Walk NONE = new Walk(0, 0, 0);

    public Walk {
      if (intervalNanos < 0 || stepPpb < 0 || boundPpb < 0) {
        throw new IllegalArgumentException(
            "a walk's interval, step and bound must not be negative, got %d ns, %d ppb, %d ppb"
                .formatted(intervalNanos, stepPpb, boundPpb));
      }
      if (boundPpb > MAX_RATE_PPB) {
        throw new IllegalArgumentException(
            "a walk's bound must be within 500000 ppm, got " + boundPpb / 1000 + " ppm");
      }
    }
  }
}

package dev.skew.world.workload;

/**
 * A load that follows a cosine over the day.
 *
 * @param peakSeconds a time at which the load peaks
 * @param trough the lowest load, as a fraction of the peak
 */
public record DailyCurve(double peakSeconds, double trough) {

  /** A constant load. */
  public static final DailyCurve FLAT = new DailyCurve(0, 1);

  private static final double DAY_SECONDS = 86_400;

  /** The load changes by less than 0.04% of its peak in this time. */
  private static final double STEP_SECONDS = 10;

  public DailyCurve {
    if (!(trough >= 0 && trough <= 1)) {
      throw new IllegalArgumentException("trough must be in [0, 1], got " + trough);
    }
  }

  /** The load at a time, as a fraction of the peak. */
  public double factorAt(double seconds) {
    double angle = 2 * Math.PI * ((seconds - peakSeconds) % DAY_SECONDS) / DAY_SECONDS;
    return trough + (1 - trough) * (1 + StrictMath.cos(angle)) / 2;
  }

  /**
   * Stretches an interval at the peak load to the one that has the same number of arrivals. It
   * integrates the curve, so it is also correct for an interval of hours.
   */
  double stretch(double fromSeconds, double secondsAtPeak) {
    double perDay = DAY_SECONDS * (1 + trough) / 2;
    double rest = secondsAtPeak % perDay;
    for (double elapsed = 0; ; elapsed += STEP_SECONDS) {
      double factor = factorAt(fromSeconds + elapsed + STEP_SECONDS / 2);
      if (rest < factor * STEP_SECONDS) {
        return Math.floor(secondsAtPeak / perDay) * DAY_SECONDS + elapsed + rest / factor;
      }
      rest -= factor * STEP_SECONDS;
    }
  }
}

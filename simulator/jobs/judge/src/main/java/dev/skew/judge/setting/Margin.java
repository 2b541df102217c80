package dev.skew.judge.setting;

/** How far a setting stays from the noise, so that a somewhat larger event does not fire it. */
public enum Margin {
  USUAL(1.5),

  /**
   * The margin for a threshold on a count of events. If counters are aggregated before {@code
   * increase}, a restart occasionally looks like a reset of the aggregate, which counts earlier
   * events twice.
   */
  EVENT_COUNT(2.5);

  private final double factor;

  Margin(double factor) {
    this.factor = factor;
  }

  /** The smallest duration, or distance from the usual value, that is clear of such noise. */
  public double beyond(double noise) {
    return factor * noise;
  }

  /** The smallest gap between a threshold and a peak that is this far from the usual value. */
  public double gapAbove(double noise) {
    return (factor - 1) * noise;
  }
}

package dev.skew.world.network;

import dev.skew.kernel.RandomSource;

/**
 * Correlated uniform numbers: netem's {@code get_crandom}, a first-order autoregression. As in
 * netem, correlation narrows the distribution, and so changes the effective probability of events
 * drawn from it.
 */
final class CorrelatedUniform {

  private final RandomSource random;
  private double correlation;
  private double last;

  CorrelatedUniform(RandomSource random) {
    this.random = random;
    this.last = random.nextDouble();
  }

  void setCorrelation(double value) {
    correlation = value;
  }

  /** The next value, in [0, 1). */
  double next() {
    double fresh = random.nextDouble();
    if (correlation == 0) {
      return fresh;
    }
    last = fresh * (1 - correlation) + last * correlation;
    return last;
  }
}

package dev.skew.judge.statistics;

import java.util.Arrays;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * A mean over seeds with its 95 % confidence interval by Student's t.
 *
 * @param low the lower bound, which is at least 0 if the sample has no negative value
 */
public record Estimate(double mean, double low, double high) {

  private static final double UPPER_TAIL = 0.975;

  /**
   * Estimates the population mean.
   *
   * @param sample at least two values
   */
  public static Estimate of(double... sample) {
    if (sample.length < 2) {
      throw new IllegalArgumentException("an interval needs two values, got " + sample.length);
    }
    double mean = Arrays.stream(sample).average().orElseThrow();
    double squares = Arrays.stream(sample).map(each -> (each - mean) * (each - mean)).sum();
    int degreesOfFreedom = sample.length - 1;
    double standardError = StrictMath.sqrt(squares / degreesOfFreedom / sample.length);
    double halfWidth =
        TDistribution.of(degreesOfFreedom).inverseCumulativeProbability(UPPER_TAIL) * standardError;
    double floor = Arrays.stream(sample).min().orElseThrow() < 0 ? Double.NEGATIVE_INFINITY : 0;
    return new Estimate(mean, Math.max(floor, mean - halfWidth), mean + halfWidth);
  }

  public Estimate times(double factor) {
    return new Estimate(mean * factor, low * factor, high * factor);
  }
}

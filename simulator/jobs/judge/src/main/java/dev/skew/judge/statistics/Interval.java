package dev.skew.judge.statistics;

import java.util.Arrays;
import java.util.List;
import org.apache.commons.statistics.distribution.GammaDistribution;
import org.apache.commons.statistics.distribution.TDistribution;

/** An estimate with its 95 % confidence interval. */
public record Interval(double value, double low, double high) {

  private static final double Z = 1.959963984540054;
  private static final double TAIL = 0.025;

  /** A proportion with its Wilson score interval; NaN in [0, 1] if the total is 0. */
  public static Interval ofProportion(int count, int total) {
    if (total == 0) {
      return new Interval(Double.NaN, 0, 1);
    }
    double proportion = (double) count / total;
    double spread = Z * Z / total;
    double center = proportion + spread / 2;
    double half = Z * Math.sqrt(proportion * (1 - proportion) / total + spread / (4 * total));
    double low = count == 0 ? 0 : (center - half) / (1 + spread);
    double high = count == total ? 1 : (center + half) / (1 + spread);
    return new Interval(proportion, low, high);
  }

  /**
   * The sum of independent estimates, by the method of variance estimates recovery. Without any,
   * there is no upper limit.
   */
  public static Interval sum(List<Interval> parts) {
    double value = 0;
    double below = 0;
    double above = parts.isEmpty() ? Double.POSITIVE_INFINITY : 0;
    for (Interval each : parts) {
      value += each.value;
      below = StrictMath.hypot(below, each.value - each.low);
      above = StrictMath.hypot(above, each.high - each.value);
    }
    return new Interval(value, value - below, value + above);
  }

  /** A rate of independent events with its exact (Garwood) interval. */
  public static Interval ofRate(int count, double units) {
    double low = count == 0 ? 0 : GammaDistribution.of(count, 1).inverseCumulativeProbability(TAIL);
    double high = GammaDistribution.of(count + 1, 1).inverseCumulativeProbability(1 - TAIL);
    return new Interval(count / units, low / units, high / units);
  }

  /**
   * A mean over seeds with its interval by Student's t. The lower bound is at least 0 if the sample
   * has no negative value.
   *
   * @param sample at least two values
   */
  public static Interval ofMean(double... sample) {
    if (sample.length < 2) {
      throw new IllegalArgumentException("an interval needs two values, got " + sample.length);
    }
    double mean = Arrays.stream(sample).average().orElseThrow();
    double squares = Arrays.stream(sample).map(each -> (each - mean) * (each - mean)).sum();
    int degreesOfFreedom = sample.length - 1;
    double standardError = StrictMath.sqrt(squares / degreesOfFreedom / sample.length);
    double halfWidth =
        TDistribution.of(degreesOfFreedom).inverseCumulativeProbability(1 - TAIL) * standardError;
    double floor = Arrays.stream(sample).min().orElseThrow() < 0 ? Double.NEGATIVE_INFINITY : 0;
    return new Interval(mean, Math.max(floor, mean - halfWidth), mean + halfWidth);
  }

  public Interval times(double factor) {
    return new Interval(value * factor, low * factor, high * factor);
  }
}

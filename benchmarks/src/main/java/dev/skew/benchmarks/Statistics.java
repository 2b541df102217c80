package dev.skew.benchmarks;

import java.util.Arrays;
import java.util.Collection;
import java.util.Locale;

/** Summary statistics of repeated measurements. */
final class Statistics {

  private Statistics() {}

  static double median(Collection<Double> values) {
    return median(values.stream().mapToDouble(Double::doubleValue).toArray());
  }

  static double median(double... values) {
    return quantile(0.5, values);
  }

  /** Such as {@code median 7 ms, p99 25 ms}. */
  static String formatLatencies(double... millis) {
    return String.format(
        Locale.ROOT, "median %,.0f ms, p99 %,.0f ms", median(millis), quantile(0.99, millis));
  }

  private static double quantile(double fraction, double... values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    return sorted[(int) (sorted.length * fraction)];
  }
}

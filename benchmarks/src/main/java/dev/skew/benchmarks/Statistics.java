package dev.skew.benchmarks;

import java.util.Arrays;
import java.util.Collection;
import java.util.Locale;

/** Summary statistics of repeated measurements. */
final class Statistics {

  private Statistics() {}

  /** The number of rounds: {@code SKEW_ROUNDS}, or else a benchmark's default. */
  static int rounds(int fallback) {
    String given = System.getenv().getOrDefault("SKEW_ROUNDS", Integer.toString(fallback));
    if (!given.matches("[1-9]\\d{0,3}")) {
      throw new IllegalArgumentException("SKEW_ROUNDS must be from 1 to 9999, got " + given);
    }
    return Integer.parseInt(given);
  }

  static double median(Collection<Double> values) {
    return median(values.stream().mapToDouble(Double::doubleValue).toArray());
  }

  static double median(double... values) {
    return quantile(0.5, values);
  }

  /** Summarizes latencies in a text such as {@code median 7 ms, p99 25 ms}. */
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

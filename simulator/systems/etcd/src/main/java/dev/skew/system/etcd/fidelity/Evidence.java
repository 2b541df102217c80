package dev.skew.system.etcd.fidelity;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.DoublePredicate;
import java.util.function.Predicate;

/** All simulated observations, queried by type of experiment, and the conclusions from them. */
record Evidence(Map<Experiment, Observations> observed, List<BehaviorResult> conclusions) {

  void conclude(
      int number, String description, boolean reproduced, String format, Object... values) {
    String evidence = String.format(Locale.ROOT, format, values);
    conclusions.add(new BehaviorResult(number, description, reproduced, evidence));
  }

  /** A metric's sorted values, pooled over the experiments of a type that match a filter. */
  <E extends Experiment> double[] values(Class<E> kind, Predicate<E> filter, String metric) {
    return experiments(kind).stream()
        .filter(filter)
        .flatMapToDouble(each -> Arrays.stream(of(each).values(metric)))
        .sorted()
        .toArray();
  }

  <E extends Experiment> double[] values(Class<E> kind, String metric) {
    return values(kind, any -> true, metric);
  }

  <E extends Experiment> List<E> experiments(Class<E> kind) {
    return observed.keySet().stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  Observations of(Experiment experiment) {
    return Objects.requireNonNull(observed.get(experiment));
  }

  static double median(double[] sorted) {
    return Statistics.nearestRank(sorted, 50);
  }

  static double min(double[] sorted) {
    return sorted.length == 0 ? Double.NaN : sorted[0];
  }

  static double max(double[] sorted) {
    return sorted.length == 0 ? Double.NaN : sorted[sorted.length - 1];
  }

  static double mean(double[] values) {
    return Arrays.stream(values).average().orElse(Double.NaN);
  }

  /** The fraction of the values that match a filter, or NaN if there are no values. */
  static double fraction(double[] values, DoublePredicate filter) {
    return values.length == 0
        ? Double.NaN
        : (double) Arrays.stream(values).filter(filter).count() / values.length;
  }

  /** Formats the minimum, maximum and median in milliseconds, and the count. */
  static String range(double[] sorted) {
    return sorted.length == 0
        ? "no samples"
        : String.format(
            Locale.ROOT,
            "%.1f to %.1f ms, median %.1f (n %d)",
            min(sorted),
            max(sorted),
            median(sorted),
            sorted.length);
  }

  static String percent(double fraction) {
    return Double.isNaN(fraction) ? "-" : Math.round(fraction * 100) + " %";
  }
}

package dev.skew.system.etcd.fidelity;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/** All simulated observations, queried by type of experiment. */
record Evidence(Map<Experiment, Observations> observed) {

  /** A metric's sorted values, pooled over the experiments of a type that match a filter. */
  <E extends Experiment> double[] values(Class<E> kind, Predicate<E> filter, String metric) {
    List<double[]> parts = new ArrayList<>();
    int size = 0;
    for (Map.Entry<Experiment, Observations> entry : observed.entrySet()) {
      if (kind.isInstance(entry.getKey()) && filter.test(kind.cast(entry.getKey()))) {
        double[] part = entry.getValue().values(metric);
        parts.add(part);
        size += part.length;
      }
    }
    double[] all = new double[size];
    int at = 0;
    for (double[] part : parts) {
      System.arraycopy(part, 0, all, at, part.length);
      at += part.length;
    }
    Arrays.sort(all);
    return all;
  }

  <E extends Experiment> double[] values(Class<E> kind, String metric) {
    return values(kind, any -> true, metric);
  }

  <E extends Experiment> List<E> experiments(Class<E> kind) {
    List<E> found = new ArrayList<>();
    for (Experiment experiment : observed.keySet()) {
      if (kind.isInstance(experiment)) {
        found.add(kind.cast(experiment));
      }
    }
    return found;
  }

  Observations of(Experiment experiment) {
    Observations found = observed.get(experiment);
    return found == null ? new Observations(List.of(), 0) : found;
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
  static double fraction(double[] values, java.util.function.DoublePredicate filter) {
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

package dev.skew.system.store;

import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.world.meter.DecayingHistogram;
import java.util.List;

/**
 * The families into which the JMX exporter turns one of Cassandra's latency timers.
 *
 * @param quantiles named {@code NAME_seconds}
 */
record JmxTimer(Metric quantiles, Metric count, Metric sum, Metric average) {

  private static final double MICROS = 1e6;
  private static final List<String> QUANTILE_LABELS =
      List.of("0.50", "0.75", "0.95", "0.98", "0.99", "0.999");
  private static final double[] QUANTILES =
      QUANTILE_LABELS.stream().mapToDouble(Double::parseDouble).toArray();

  /** The labels of one bean, without and with each quantile. */
  record Scope(Labels labels, List<Labels> quantiles) {

    static Scope of(String... namesAndValues) {
      Labels labels = Labels.of(namesAndValues);
      return new Scope(
          labels, QUANTILE_LABELS.stream().map(each -> labels.with("quantile", each)).toList());
    }
  }

  /**
   * @param operations the timed operations, in the plural
   */
  static JmxTimer of(String name, String operations) {
    return new JmxTimer(
        Metric.gauge(name + "_seconds", "Recent latency quantiles of " + operations + "."),
        Metric.untyped(name + "_seconds_count", "Total number of " + operations + "."),
        Metric.untyped(name + "_seconds_sum", "Total time spent in " + operations + "."),
        Metric.gauge(name + "_seconds_average", "Recent mean latency of " + operations + "."));
  }

  /** Writes one timer per scope, from latencies in microseconds. */
  void collect(
      MetricWriter page, List<Scope> scopes, List<DecayingHistogram> timers, long nowNanos) {
    collectQuantiles(page, quantiles, scopes, timers, nowNanos, MICROS);
    for (int i = 0; i < scopes.size(); i++) {
      page.count(count, scopes.get(i).labels, timers.get(i).count());
    }
    for (int i = 0; i < scopes.size(); i++) {
      page.value(sum, scopes.get(i).labels, (double) timers.get(i).sum() / MICROS);
    }
    for (int i = 0; i < scopes.size(); i++) {
      page.value(average, scopes.get(i).labels, timers.get(i).mean(nowNanos) / MICROS);
    }
  }

  /** Writes the quantiles of one histogram per scope, each divided by {@code divisor}. */
  static void collectQuantiles(
      MetricWriter page,
      Metric metric,
      List<Scope> scopes,
      List<DecayingHistogram> histograms,
      long nowNanos,
      double divisor) {
    for (int i = 0; i < scopes.size(); i++) {
      long[] values = histograms.get(i).quantiles(nowNanos, QUANTILES);
      for (int q = 0; q < values.length; q++) {
        page.value(metric, scopes.get(i).quantiles.get(q), (double) values[q] / divisor);
      }
    }
  }
}

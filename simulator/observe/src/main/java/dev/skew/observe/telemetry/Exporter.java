package dev.skew.observe.telemetry;

/**
 * Provides the metrics of one process. It keeps no state between scrapes, and reads only the
 * process's own counters.
 */
@FunctionalInterface
public interface Exporter {

  /**
   * Writes the current value of every series, grouped by family and in a stable order. Reusing
   * {@link Metric} and {@link Labels} instances speeds up series lookup.
   */
  void collect(MetricSink sink);
}

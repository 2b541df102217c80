package dev.skew.observe.telemetry;

import java.util.List;

/** Receives an exporter's samples, for a scrape, a text page or a test. */
public interface MetricSink {

  /** Whether anything reads one of these metrics. If not, an exporter may skip them. */
  default boolean needsAny(List<Metric> metrics) {
    return true;
  }

  /**
   * One sample of a counter, a gauge or an untyped metric.
   *
   * @param labels the labels, without the metric's name, the job and the instance
   */
  void sample(Metric metric, Labels labels, double value);

  /**
   * Writes a histogram.
   *
   * @param upperBounds the ascending bucket bounds, excluding {@code +Inf}
   * @param counts the non-cumulative count of each bucket; one more than the bounds
   * @param sum the sum of all observations, in the metric's unit
   */
  void histogram(Metric metric, Labels labels, double[] upperBounds, long[] counts, double sum);
}

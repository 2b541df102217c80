package dev.skew.observe.alert;

import dev.skew.observe.telemetry.Labels;

/** Stores the samples that rules produce. */
@FunctionalInterface
public interface SampleAppender {

  /**
   * Appends a sample. One that is not later than the last of its series is dropped, as when two
   * rules record the same series.
   *
   * @param series the labels, including the metric name
   * @param value {@link dev.skew.observe.telemetry.Samples#STALE} to end the series
   */
  void append(Labels series, long atMillis, double value);

  /** Follows the samples of a successful evaluation, with their timestamp. */
  default void onEvaluated(Rule rule, long atMillis) {}
}

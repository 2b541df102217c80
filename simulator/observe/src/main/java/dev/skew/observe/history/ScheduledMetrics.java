package dev.skew.observe.history;

import dev.skew.observe.telemetry.MetricSink;

/** The metrics of a target that follow a schedule, which a short run cannot show. */
@FunctionalInterface
public interface ScheduledMetrics {

  ScheduledMetrics NONE = (atMillis, sink) -> {};

  /**
   * Writes the samples that a healthy target would expose at a time since the epoch. Counters may
   * have any origin.
   */
  void collect(long atMillis, MetricSink sink);
}

package dev.skew.observe.history;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import java.util.Optional;
import java.util.function.LongToDoubleFunction;

/** One sample of {@link ScheduledMetrics} as a function of time. */
final class ScheduledValue implements LongToDoubleFunction, MetricSink {

  private final ScheduledMetrics schedule;
  private final Reading reading;
  private double value;

  private ScheduledValue(ScheduledMetrics schedule, Reading reading) {
    this.schedule = schedule;
    this.reading = reading;
  }

  /** The values of a reading, if the schedule determines them. */
  static Optional<LongToDoubleFunction> of(
      ScheduledMetrics schedule, Reading reading, long atMillis) {
    LongToDoubleFunction values = new ScheduledValue(schedule, reading);
    return Double.isNaN(values.applyAsDouble(atMillis)) ? Optional.empty() : Optional.of(values);
  }

  @Override
  public double applyAsDouble(long atMillis) {
    value = Double.NaN;
    schedule.collect(atMillis, this);
    return value;
  }

  @Override
  public void sample(Metric metric, Labels labels, double sample) {
    if (metric.name().equals(reading.metric().name()) && labels.equals(reading.labels())) {
      value = sample;
    }
  }

  @Override
  public void histogram(
      Metric metric, Labels labels, double[] upperBounds, long[] counts, double sum) {}
}

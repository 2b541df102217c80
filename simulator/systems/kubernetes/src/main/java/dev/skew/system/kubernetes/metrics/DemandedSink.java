package dev.skew.system.kubernetes.metrics;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import java.util.IdentityHashMap;
import java.util.List;

/** Drops the samples of metrics that nothing reads, so that new pods add no series for them. */
final class DemandedSink implements MetricSink {
  private final MetricSink sink;
  private final IdentityHashMap<Metric, Boolean> isNeeded =
      new IdentityHashMap<>(); // never iterated

  DemandedSink(MetricSink sink) {
    this.sink = sink;
  }

  @Override
  public void sample(Metric metric, Labels labels, double value) {
    if (isNeeded.computeIfAbsent(metric, each -> sink.needsAny(List.of(each)))) {
      sink.sample(metric, labels, value);
    }
  }

  @Override
  public void histogram(
      Metric metric, Labels labels, double[] upperBounds, long[] counts, double sum) {
    sink.histogram(metric, labels, upperBounds, counts, sum);
  }
}

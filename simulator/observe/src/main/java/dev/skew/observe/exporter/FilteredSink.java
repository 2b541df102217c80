package dev.skew.observe.exporter;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Predicate;

/** Passes on the samples of some metrics, and all histograms. */
public record FilteredSink(MetricSink sink, Predicate<Metric> isKept) implements MetricSink {

  /**
   * Drops the samples of metrics that nothing reads, so that new objects add no series for them.
   */
  public static MetricSink demandedBy(MetricSink sink) {
    IdentityHashMap<Metric, Boolean> isNeeded = new IdentityHashMap<>(); // never iterated
    return new FilteredSink(
        sink, metric -> isNeeded.computeIfAbsent(metric, each -> sink.needsAny(List.of(each))));
  }

  @Override
  public boolean needsAny(List<Metric> metrics) {
    return sink.needsAny(metrics);
  }

  @Override
  public void sample(Metric metric, Labels labels, double value) {
    if (isKept.test(metric)) {
      sink.sample(metric, labels, value);
    }
  }

  @Override
  public void histogram(
      Metric metric, Labels labels, double[] upperBounds, long[] counts, double sum) {
    sink.histogram(metric, labels, upperBounds, counts, sum);
  }
}

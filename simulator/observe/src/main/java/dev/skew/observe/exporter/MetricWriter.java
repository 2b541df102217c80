package dev.skew.observe.exporter;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.world.meter.Histogram;

/** Writes the samples of one scrape, converting counts, flags and histograms. */
public record MetricWriter(MetricSink sink) {

  public void value(Metric metric, double value) {
    sink.sample(metric, Labels.EMPTY, value);
  }

  public void value(Metric metric, Labels labels, double value) {
    sink.sample(metric, labels, value);
  }

  public void count(Metric metric, long count) {
    count(metric, Labels.EMPTY, count);
  }

  /** Counts are exact up to 2^53, as in every client library. */
  public void count(Metric metric, Labels labels, long count) {
    sink.sample(metric, labels, (double) count);
  }

  /** Omits the series until the first event, as a labeled counter does. */
  public void countIfAny(Metric metric, Labels labels, long count) {
    if (count > 0) {
      count(metric, labels, count);
    }
  }

  public void flag(Metric metric, boolean isSet) {
    flag(metric, Labels.EMPTY, isSet);
  }

  public void flag(Metric metric, Labels labels, boolean isSet) {
    sink.sample(metric, labels, isSet ? 1 : 0);
  }

  public void histogram(Metric metric, Labels labels, Histogram histogram) {
    sink.histogram(metric, labels, histogram.upperBounds(), histogram.counts(), histogram.sum());
  }

  public void histogramIfAny(Metric metric, Labels labels, Histogram histogram) {
    if (!histogram.isEmpty()) {
      histogram(metric, labels, histogram);
    }
  }
}

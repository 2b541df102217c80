package dev.skew.observe.binding;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.observe.telemetry.TimeValue;
import dev.skew.world.meter.Durations;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One exported metric, which gathers the series of its bindings during a scrape. */
final class BoundMetric {

  private final Binding first;
  private final Metric metric;
  private final Metric summarySum;
  private final double[] bounds;
  private final long[] boundsNanos;
  private final Map<Labels, Cell> cells = new TreeMap<>();
  private final List<Metric> written;
  private boolean hasBeenWritten;
  private boolean isNeeded = true;

  /** The value of one exported series in the current scrape. */
  final class Cell {
    private final long[] counts = new long[bounds.length + 1];
    private double value;
    private boolean isPresent;

    /** Exports the series even if nothing is added to it. */
    void touch() {
      if (!isPresent) {
        Arrays.fill(counts, 0);
        value = 0;
        isPresent = true;
      }
    }

    /** Counts are summed. A sum of ages, timestamps or flags has no meaning, so the larger wins. */
    void add(Binding binding, double amount) {
      touch();
      double converted = binding.flag().apply(first.unit().fromSeconds(amount));
      boolean isCount = !binding.signal().isTime() && binding.flag() == Binding.Flag.NONE;
      value = isCount ? value + converted : Math.max(value, converted);
    }

    void add(Durations durations) {
      touch();
      long[] buckets = durations.buckets(boundsNanos);
      for (int i = 0; i < counts.length; i++) {
        counts[i] += buckets[i];
      }
      value +=
          first.form() == Binding.Form.COUNTER
              ? (double) durations.count()
              : first.unit().fromSeconds(durations.sumSeconds());
    }
  }

  /** The first binding of a name determines its type, unit, buckets and help text. */
  BoundMetric(Binding first) {
    this.first = first;
    this.metric =
        switch (first.form()) {
          case COUNTER -> Metric.counter(first.name(), first.help());
          case GAUGE -> gaugeOf(first);
          case HISTOGRAM -> Metric.histogram(first.name(), first.help());
          case SUMMARY -> Metric.counter(first.name() + "_count", first.help());
        };
    this.summarySum = Metric.counter(first.name() + "_sum", first.help());
    this.written =
        first.form() == Binding.Form.SUMMARY ? List.of(metric, summarySum) : List.of(metric);
    this.bounds = first.buckets().stream().mapToDouble(Double::doubleValue).toArray();
    this.boundsNanos = first.buckets().stream().mapToLong(first.unit()::toNanos).toArray();
  }

  private static Metric gaugeOf(Binding binding) {
    Metric gauge = Metric.gauge(binding.name(), binding.help());
    return binding.signal().isTimestamp() && binding.flag() == Binding.Flag.NONE
        ? gauge.withTime(new TimeValue(TimeValue.Kind.EVENT, binding.unit().fromSeconds(1)))
        : gauge;
  }

  /** Starts a scrape. The first series are written even if nothing reads them, to show the name. */
  void begin(MetricSink sink) {
    isNeeded = !hasBeenWritten || sink.needsAny(written);
  }

  /** Whether the current scrape takes its series. */
  boolean isNeeded() {
    return isNeeded;
  }

  Cell cell(Labels labels) {
    return cells.computeIfAbsent(labels, key -> new Cell());
  }

  /** Writes the series that this scrape has seen, in label order, and resets them. */
  void flush(MetricSink sink) {
    if (!isNeeded) {
      return;
    }
    cells.forEach(
        (labels, cell) -> {
          if (cell.isPresent) {
            cell.isPresent = false;
            hasBeenWritten = true;
            write(sink, labels, cell);
          }
        });
  }

  private void write(MetricSink sink, Labels labels, Cell cell) {
    switch (first.form()) {
      case COUNTER, GAUGE -> sink.sample(metric, labels, cell.value);
      case HISTOGRAM -> sink.histogram(metric, labels, bounds, cell.counts, cell.value);
      case SUMMARY -> {
        sink.sample(metric, labels, (double) cell.counts[0]);
        sink.sample(summarySum, labels, cell.value);
      }
    }
  }
}

package dev.skew.benchmarks;

import dev.skew.kernel.RandomSource;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import java.util.ArrayList;
import java.util.List;

/**
 * A synthetic exporter for a busy member, in the proportions of etcd and the node exporter: a third
 * of the series are constant, most others are counters, and some have nanosecond resolution.
 */
final class SyntheticExporter implements Exporter {

  private static final int FLAGS = 30;
  private static final int COUNTERS = 40;
  private static final int HISTOGRAMS = 6;
  private static final double[] BOUNDS = {
    0.001, 0.002, 0.004, 0.008, 0.016, 0.032, 0.064, 0.128, 0.256, 0.512, 1.024, 2.048, 4.096, 8.192
  };

  private static final Metric FLAG = Metric.gauge("member_flag", "What seldom changes.");
  private static final Metric COUNT = Metric.counter("member_operations_total", "What was done.");
  private static final Metric TIME = Metric.histogram("member_seconds", "How long it took.");
  private static final Metric OFFSET = Metric.gauge("member_clock_offset_seconds", "The clock's.");

  private final RandomSource random;
  private final List<Labels> kinds = new ArrayList<>();
  private final double[] counters = new double[COUNTERS];
  private final long[][] buckets = new long[HISTOGRAMS][BOUNDS.length + 1];
  private final long[] sumNanos = new long[HISTOGRAMS];

  SyntheticExporter(RandomSource random) {
    this.random = random;
    for (int i = 0; i < COUNTERS; i++) {
      kinds.add(Labels.of("kind", "k" + i));
    }
  }

  @Override
  public void collect(MetricSink sink) {
    for (int i = 0; i < FLAGS; i++) {
      sink.sample(FLAG, kinds.get(i), i % 3);
    }
    for (int i = 0; i < COUNTERS; i++) {
      // A quarter are constant; the others grow by up to thousands per interval.
      counters[i] += i % 4 == 0 ? 0 : random.nextLong(1L << (i / 3));
      sink.sample(COUNT, kinds.get(i), counters[i]);
    }
    for (int i = 0; i < HISTOGRAMS; i++) {
      observe(i);
      sink.histogram(TIME, kinds.get(i), BOUNDS, buckets[i], sumNanos[i] / 1e9);
    }
    sink.sample(OFFSET, Labels.EMPTY, (random.nextLong(2_000_000) - 1_000_000) / 1e9);
  }

  /**
   * Observes a few hundred operations, with each bucket getting half as many as the previous one.
   */
  private void observe(int histogram) {
    for (int bucket = 0; bucket < BOUNDS.length; bucket++) {
      long count = random.nextLong(1 + ((100L * histogram) >> bucket));
      buckets[histogram][bucket] += count;
      sumNanos[histogram] += count * random.nextLong((long) (BOUNDS[bucket] * 1e9));
    }
  }
}

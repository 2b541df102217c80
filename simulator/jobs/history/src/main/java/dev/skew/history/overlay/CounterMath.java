package dev.skew.history.overlay;

import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.time.TimeRange;
import java.util.Arrays;
import java.util.List;

/** Arithmetic on the samples of counters, which may be reset or become stale. */
final class CounterMath {

  /** How far before a time the preceding sample is looked for. */
  static final long LOOKBACK_MILLIS = 10 * 60_000;

  private CounterMath() {}

  /** The growth between two consecutive values; 0 if one of them is unknown. */
  static double growth(double previous, double value) {
    if (Double.isNaN(previous) || Double.isNaN(value)) {
      return 0;
    }
    return value < previous ? value : value - previous;
  }

  /** The growth of all counters in each whole step of a range, per second. */
  static double[] rates(List<Series> counters, TimeRange range, long stepMillis) {
    double[] rates = new double[(int) (range.millis() / stepMillis)];
    Samples samples = new Samples();
    for (Series each : counters) {
      samples.clear();
      each.read(
          range.fromMillis() - LOOKBACK_MILLIS,
          range.fromMillis() + rates.length * stepMillis,
          samples);
      for (int i = Math.max(1, samples.countUpTo(range.fromMillis())); i < samples.size(); i++) {
        int step = (int) ((samples.millisAt(i) - 1 - range.fromMillis()) / stepMillis);
        rates[step] += growth(samples.valueAt(i - 1), samples.valueAt(i));
      }
    }
    Arrays.setAll(rates, step -> 1000 * rates[step] / stepMillis);
    return rates;
  }

  static double rate(List<Series> counters, TimeRange range) {
    return rates(counters, range, range.millis())[0];
  }

  /** The sum at the times of both. Each keeps its last value, and the sum is stale if both are. */
  static Samples sum(Samples first, Samples second) {
    Samples sum = new Samples(Math.max(first.size(), second.size()));
    Addend left = new Addend(first);
    Addend right = new Addend(second);
    while (left.hasNext() || right.hasNext()) {
      long at = Math.min(left.nextMillis(), right.nextMillis());
      left.advanceTo(at);
      right.advanceTo(at);
      sum.add(at, left.isPresent || right.isPresent ? left.value + right.value : Samples.STALE);
    }
    return sum;
  }

  private static final class Addend {
    private final Samples samples;
    private int next;
    private double value;
    private boolean isPresent;

    Addend(Samples samples) {
      this.samples = samples;
    }

    boolean hasNext() {
      return next < samples.size();
    }

    long nextMillis() {
      return hasNext() ? samples.millisAt(next) : Long.MAX_VALUE;
    }

    void advanceTo(long atMillis) {
      if (nextMillis() == atMillis) {
        double sample = samples.valueAt(next++);
        isPresent = !Double.isNaN(sample);
        value = isPresent ? sample : value;
      }
    }
  }
}

package dev.skew.rehearse.incident.metrics;

import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoublePredicate;
import java.util.function.DoubleUnaryOperator;
import java.util.function.LongPredicate;
import java.util.function.LongToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** An immutable sequence of finite values in time order. Times are milliseconds since the epoch. */
public final class Curve {
  public static final Curve EMPTY = new Curve(new Samples());

  /** A longer gap between two samples, in scrape intervals, means that one is missing. */
  private static final double MAX_SPACING = 1.6;

  private final Samples samples;

  /** Takes ownership of the samples. */
  Curve(Samples samples) {
    this.samples = samples;
  }

  /** The finite samples of a series in a closed range. */
  public static Curve of(Series series, long fromMillis, long toMillis) {
    Samples samples = new Samples();
    series.read(fromMillis, toMillis, samples);
    return new Curve(samples).map(value -> value);
  }

  /** Creates a curve from finite values in time order. */
  public static Curve of(Map<Long, Double> sorted) {
    Samples samples = new Samples(sorted.size());
    sorted.forEach(samples::add);
    return new Curve(samples);
  }

  public int size() {
    return samples.size();
  }

  public boolean isEmpty() {
    return samples.isEmpty();
  }

  public long time(int index) {
    return samples.millisAt(index);
  }

  public double value(int index) {
    return samples.valueAt(index);
  }

  public DoubleStream values() {
    return samples.values();
  }

  /** The last value at or before a time; NaN if there is none within the maximum age. */
  public double at(long millis, long maxAgeMillis) {
    int index = indexAt(millis);
    return index >= 0 && millis - time(index) <= maxAgeMillis ? value(index) : Double.NaN;
  }

  /** The index of the last sample at or before a time, or -1. */
  public int indexAt(long millis) {
    return samples.countUpTo(millis) - 1;
  }

  public Curve orElse(Curve other) {
    return isEmpty() ? other : this;
  }

  /** Computes a value for each time of this curve, and drops those that are not finite. */
  public Curve compute(LongToDoubleFunction valueAt) {
    Samples result = new Samples(size());
    for (int i = 0; i < size(); i++) {
      double value = valueAt.applyAsDouble(time(i));
      if (Double.isFinite(value)) {
        result.add(time(i), value);
      }
    }
    return new Curve(result);
  }

  public Curve map(DoubleUnaryOperator function) {
    return compute(time -> function.applyAsDouble(at(time, 0)));
  }

  public Curve without(LongPredicate isExcluded) {
    return compute(time -> isExcluded.test(time) ? Double.NaN : at(time, 0));
  }

  public Curve during(Episode when) {
    return between(when.first(), when.last());
  }

  /** The samples in a closed range. */
  public Curve between(long fromMillis, long toMillis) {
    Samples result = new Samples();
    for (int i = samples.countUpTo(fromMillis - 1); i < size() && time(i) <= toMillis; i++) {
      result.add(time(i), value(i));
    }
    return new Curve(result);
  }

  /** Combines the samples of the same scrape. The other value is NaN where it is missing. */
  public Curve with(Curve other, DoubleBinaryOperator function) {
    return compute(time -> function.applyAsDouble(at(time, 0), other.at(time, 0)));
  }

  /** All samples of the curves; those with the same time are combined. */
  public static Curve merge(Collection<Curve> curves, DoubleBinaryOperator function) {
    if (curves.size() == 1) {
      return curves.iterator().next();
    }
    Map<Long, Double> merged = new TreeMap<>();
    for (Curve each : curves) {
      for (int i = 0; i < each.size(); i++) {
        merged.merge(each.time(i), each.value(i), function::applyAsDouble);
      }
    }
    return of(merged);
  }

  /** The change since the previous scrape. There is none after a missed scrape. */
  public Curve changes(long intervalMillis) {
    return compute(
        time -> {
          int i = indexAt(time);
          boolean follows = i > 0 && time - time(i - 1) <= MAX_SPACING * intervalMillis;
          return follows ? value(i) - value(i - 1) : Double.NaN;
        });
  }

  /** The increase of a counter since the previous scrape. There is none at a reset. */
  public Curve increases(long intervalMillis) {
    return changes(intervalMillis).map(change -> change < 0 ? Double.NaN : change);
  }

  /** The increase of a counter since the previous sample, even after missed scrapes. */
  public Curve increases() {
    return increases(Episode.OPEN / 2);
  }

  /** The increase of a counter per second. */
  public Curve rates(long intervalMillis) {
    return increases(intervalMillis).with(gaps(), (increase, millis) -> 1000 * increase / millis);
  }

  /** The milliseconds since the previous sample. */
  Curve gaps() {
    return compute(time -> (double) time).changes(Episode.OPEN / 2);
  }

  /** The nearest-rank quantile; NaN if the curve is empty. */
  public double quantile(double rank) {
    return quantile(values(), rank);
  }

  /** The nearest-rank quantile of some values; NaN if there are none. */
  public static double quantile(DoubleStream values, double rank) {
    double[] sorted = values.sorted().toArray();
    return sorted.length == 0 ? Double.NaN : sorted[(int) (rank * (sorted.length - 1) + 0.5)];
  }

  public double median() {
    return quantile(0.5);
  }

  public double max() {
    return quantile(1);
  }

  double sum() {
    return values().sum();
  }

  /** The value in normal operation, for a quantity that faults only increase. */
  public double baseline() {
    return isEmpty()
        ? Double.NaN
        : Math.min(quantile(0.25), between(time(0), time(Math.min(2, size() - 1))).median());
  }

  /** The median gap between samples; 0 if there are fewer than two. */
  public long spacingMillis() {
    long[] sorted =
        IntStream.range(1, size()).mapToLong(i -> time(i) - time(i - 1)).sorted().toArray();
    return sorted.length == 0 ? 0 : sorted[(sorted.length - 1) / 2];
  }

  /** The episodes of more than one sample, which a single odd scrape cannot cause. */
  public List<Episode> lasting(DoublePredicate condition) {
    return episodes(condition).stream().filter(each -> each.samples() > 1).toList();
  }

  /** The maximal runs of samples that meet a condition. */
  public List<Episode> episodes(DoublePredicate condition) {
    List<Episode> episodes = new ArrayList<>();
    for (int first = 0; first < size(); first++) {
      if (condition.test(value(first))) {
        int last = first;
        while (last + 1 < size() && condition.test(value(last + 1))) {
          last++;
        }
        long before = time(Math.max(0, first - 1));
        long after = last + 1 < size() ? time(last + 1) : Episode.OPEN;
        episodes.add(new Episode(before, time(first), time(last), after, last - first + 1));
        first = last;
      }
    }
    return episodes;
  }
}

package dev.skew.observe.telemetry;

import java.util.Arrays;
import java.util.Objects;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The samples of one series in time order, stored as two columns. The first ones may instead be a
 * range of {@link PastSamples}.
 */
public final class Samples {

  /**
   * The stale marker, a special NaN that ends a series without waiting for the lookback ({@code
   * model/value.StaleNaN}).
   */
  public static final double STALE = Double.longBitsToDouble(0x7ff0000000000002L);

  private long[] millis;
  private double[] values;
  private int size;

  private @Nullable PastSamples past;
  private int pastFrom;
  private int pastSize;

  public Samples() {
    this(16);
  }

  public Samples(int capacity) {
    millis = new long[Math.max(1, capacity)];
    values = new double[Math.max(1, capacity)];
  }

  /** Whether a value is the stale marker rather than an ordinary NaN. */
  public static boolean isStale(double value) {
    return Double.doubleToRawLongBits(value) == 0x7ff0000000000002L;
  }

  /** Appends a sample, which must be later than all others. */
  public void add(long atMillis, double value) {
    if (size == millis.length) {
      millis = Arrays.copyOf(millis, 2 * size);
      values = Arrays.copyOf(values, 2 * size);
    }
    millis[size] = atMillis;
    values[size++] = value;
  }

  /** Appends a range of indexes, whose end is exclusive. */
  void addAll(PastSamples other, int from, int to) {
    if (isEmpty()) {
      past = other;
      pastFrom = from;
      pastSize = to - from;
    } else {
      IntStream.range(from, to).forEach(i -> add(other.millisAt(i), other.valueAt(i)));
    }
  }

  public int size() {
    return pastSize + size;
  }

  /** The number of leading samples that occupy no memory here. None of them is a stale marker. */
  public int pastSize() {
    return pastSize;
  }

  /** The number of leading samples that are known not to fall. */
  public int risingSize() {
    return pastSize > 0 && past().neverFalls() ? pastSize : 0;
  }

  /** The sum of the values in a range of indexes below {@link #pastSize}, without its end. */
  public double sumOfPast(int from, int to) {
    return past().sum(pastFrom + from, pastFrom + to);
  }

  private PastSamples past() {
    return Objects.requireNonNull(past);
  }

  public boolean isEmpty() {
    return size() == 0;
  }

  /** Milliseconds since the epoch. */
  public long millisAt(int index) {
    return index < pastSize ? past().millisAt(pastFrom + index) : millis[index - pastSize];
  }

  public double valueAt(int index) {
    return index < pastSize ? past().valueAt(pastFrom + index) : values[index - pastSize];
  }

  /** Removes all samples, keeping the capacity. */
  public void clear() {
    size = 0;
    pastSize = 0;
  }

  /** Returns the number of samples at or before a time. */
  public int countUpTo(long atMillis) {
    int index = Arrays.binarySearch(millis, 0, size, atMillis);
    return countPastUpTo(atMillis) + (index >= 0 ? index + 1 : -index - 1);
  }

  /**
   * Counts the samples at or before a time, quickly if the result is at or shortly after a known
   * lower bound.
   */
  public int countUpTo(long atMillis, int atLeast) {
    int count = atLeast < pastSize ? Math.max(atLeast, countPastUpTo(atMillis)) : atLeast;
    while (count >= pastSize && count < size() && millis[count - pastSize] <= atMillis) {
      count++;
    }
    return count;
  }

  private int countPastUpTo(long atMillis) {
    return pastSize == 0
        ? 0
        : Math.max(0, Math.min(past().countUpTo(atMillis) - pastFrom, pastSize));
  }

  /** Returns the samples without stale markers; this instance if it has none. */
  public Samples withoutStale() {
    int stale = 0;
    for (int i = 0; i < size; i++) {
      stale += isStale(values[i]) ? 1 : 0;
    }
    if (stale == 0) {
      return this;
    }

    Samples real = new Samples(size - stale);
    if (pastSize > 0) {
      real.addAll(past(), pastFrom, pastFrom + pastSize);
    }
    for (int i = 0; i < size; i++) {
      if (!isStale(values[i])) {
        real.add(millis[i], values[i]);
      }
    }
    return real;
  }

  public DoubleStream values() {
    return IntStream.range(0, size()).mapToDouble(this::valueAt);
  }

  /** The samples of a series between two times, both inclusive. */
  public static Samples of(Series series, long fromMillis, long toMillis) {
    Samples samples = new Samples();
    series.read(fromMillis, toMillis, samples);
    return samples;
  }
}

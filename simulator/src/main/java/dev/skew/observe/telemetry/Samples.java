package dev.skew.observe.telemetry;

import java.util.Arrays;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The samples of one series in time order, stored as two columns. */
public final class Samples {

  /**
   * The stale marker, a special NaN that ends a series without waiting for the lookback ({@code
   * model/value.StaleNaN}).
   */
  public static final double STALE = Double.longBitsToDouble(0x7ff0000000000002L);

  private long[] millis;
  private double[] values;
  private int size;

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

  public int size() {
    return size;
  }

  public boolean isEmpty() {
    return size == 0;
  }

  /** Milliseconds since the epoch. */
  public long millisAt(int index) {
    return millis[index];
  }

  public double valueAt(int index) {
    return values[index];
  }

  /** Removes all samples, keeping the capacity. */
  public void clear() {
    size = 0;
  }

  /** Returns the number of samples at or before a time. */
  public int countUpTo(long atMillis) {
    int index = Arrays.binarySearch(millis, 0, size, atMillis);
    return index >= 0 ? index + 1 : -index - 1;
  }

  public DoubleStream values() {
    return IntStream.range(0, size()).mapToDouble(this::valueAt);
  }
}

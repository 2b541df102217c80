package dev.skew.world.meter;

/**
 * A distribution of durations with a resolution of two significant digits, from which a histogram
 * with any buckets can be derived afterwards.
 */
public final class Durations {
  /** The upper bound of the first cell, 10 microseconds, is 10 of these units. */
  private static final long UNIT_NANOS = 1_000;

  private static final int CELLS_PER_DECADE = 90;
  private static final double NANOS_PER_SECOND = 1e9;

  /** The counts of consecutive cells, starting with {@link #firstCell}. */
  private long[] counts = new long[0];

  private int firstCell;
  private long count;
  private double sumSeconds;

  /** Records a duration that occurred a number of times. */
  public void observe(long nanos, int times) {
    int cell = cellOf(nanos);
    if (cell < firstCell || cell >= firstCell + counts.length) {
      grow(cell);
    }
    counts[cell - firstCell] += times;
    count += times;
    sumSeconds += times * (nanos / NANOS_PER_SECOND);
  }

  public long count() {
    return count;
  }

  public double sumSeconds() {
    return sumSeconds;
  }

  /**
   * The non-cumulative count of each bucket, one more than the bounds. It is exact for bounds with
   * two significant digits; other bounds divide a cell in proportion.
   *
   * @param boundsNanos ascending and inclusive
   */
  public long[] buckets(long[] boundsNanos) {
    long[] buckets = new long[boundsNanos.length + 1];
    int cell = firstCell;
    long whole = 0;
    long previous = 0;
    for (int i = 0; i < boundsNanos.length; i++) {
      int last = cellOf(boundsNanos[i]);
      for (; cell < Math.min(last, firstCell + counts.length); cell++) {
        whole += counts[cell - firstCell];
      }
      long cumulative = whole + partOf(last, boundsNanos[i]);
      buckets[i] = cumulative - previous;
      previous = cumulative;
    }
    buckets[boundsNanos.length] = count - previous;
    return buckets;
  }

  /** Estimated heap of the cells. */
  public long estimatedBytes() {
    return 64 + 8L * counts.length;
  }

  private long partOf(int cell, long boundNanos) {
    if (cell < firstCell || cell >= firstCell + counts.length) {
      return 0;
    }
    long lower = cell == 0 ? 0 : upperBound(cell - 1);
    double fraction = (double) (boundNanos - lower) / (upperBound(cell) - lower);
    return Math.round(counts[cell - firstCell] * fraction);
  }

  private void grow(int cell) {
    int first = counts.length == 0 ? cell : Math.min(cell, firstCell);
    int end = counts.length == 0 ? cell + 1 : Math.max(cell + 1, firstCell + counts.length);
    long[] grown = new long[end - first];
    System.arraycopy(counts, 0, grown, counts.length == 0 ? 0 : firstCell - first, counts.length);
    counts = grown;
    firstCell = first;
  }

  /** The first cell whose inclusive upper bound is not below a duration. */
  private static int cellOf(long nanos) {
    long digits = (nanos + UNIT_NANOS - 1) / UNIT_NANOS;
    int decade = 0;
    for (; digits > 99; decade++) {
      digits = (digits + 9) / 10;
    }
    return decade * CELLS_PER_DECADE + (int) Math.max(0, digits - 10);
  }

  private static long upperBound(int cell) {
    long bound = (10 + cell % CELLS_PER_DECADE) * UNIT_NANOS;
    for (int decade = cell / CELLS_PER_DECADE; decade > 0; decade--) {
      bound *= 10;
    }
    return bound;
  }
}

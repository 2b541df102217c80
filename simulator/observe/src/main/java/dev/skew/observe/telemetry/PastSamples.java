package dev.skew.observe.telemetry;

import java.util.Arrays;

/**
 * Immutable samples without stale markers, which {@link Samples} can refer to without copying them.
 * They may be computed on demand, so a function that reads only the ends of a long window is cheap.
 */
public abstract class PastSamples {

  private static final int BLOCK = 256;

  /** The sums of whole blocks; NaN until computed. */
  private double[] blockSums = {};

  public abstract int size();

  /** Milliseconds since the epoch. */
  public abstract long millisAt(int index);

  public abstract double valueAt(int index);

  /** Returns the number of samples at or before a time. */
  public abstract int countUpTo(long atMillis);

  /** Whether it is known that no value is less than the one before it. */
  public abstract boolean neverFalls();

  /** Appends the samples in an inclusive time range. */
  public final void read(long fromMillis, long toMillis, Samples into) {
    int from = fromMillis == Long.MIN_VALUE ? 0 : countUpTo(fromMillis - 1);
    into.addAll(this, from, Math.max(from, countUpTo(toMillis)));
  }

  /** Returns the sum of the values in a range of indexes, whose end is exclusive. */
  final double sum(int from, int to) {
    int firstBlock = (from + BLOCK - 1) / BLOCK;
    int endBlock = to / BLOCK;
    if (firstBlock >= endBlock) {
      return addUp(from, to);
    }
    if (blockSums.length == 0) {
      blockSums = new double[size() / BLOCK];
      Arrays.fill(blockSums, Double.NaN);
    }

    double sum = addUp(from, firstBlock * BLOCK);
    for (int block = firstBlock; block < endBlock && !Double.isNaN(sum); block++) {
      if (Double.isNaN(blockSums[block])) {
        blockSums[block] = addUp(block * BLOCK, (block + 1) * BLOCK);
      }
      sum += blockSums[block];
    }
    return sum + addUp(endBlock * BLOCK, to);
  }

  private double addUp(int from, int to) {
    double sum = 0;
    for (int i = from; i < to; i++) {
      sum += valueAt(i);
    }
    return sum;
  }
}

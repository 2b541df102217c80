package dev.skew.rehearse.meter;

import java.util.Arrays;

/**
 * Nearest-rank quantiles of durations. They are exact up to a number of samples; beyond it the
 * samples move to a log-linear histogram whose buckets are at most 1/1024 of their value wide. The
 * maximum stays exact.
 */
public final class Quantiles {

  private static final int PRECISION_BITS = 10;

  private final int exactSamples;
  private long[] values = new long[16];
  private long[] buckets = {};
  private long count;
  private long min = Long.MAX_VALUE;
  private long max = Long.MIN_VALUE;

  public Quantiles(int exactSamples) {
    this.exactSamples = exactSamples;
  }

  /** Adds a duration, which is not negative. */
  public void add(long value) {
    min = Math.min(min, value);
    max = Math.max(max, value);
    if (count < exactSamples) {
      if (count == values.length) {
        values = Arrays.copyOf(values, (int) Math.min(exactSamples, count * 2));
      }
      values[(int) count++] = value;
      return;
    }
    if (count == exactSamples) {
      Arrays.stream(values, 0, exactSamples).forEach(this::addToBucket);
      values = new long[0];
    }
    addToBucket(value);
    count++;
  }

  public long count() {
    return count;
  }

  /** The quantile, or the lower bound of its bucket; 0 without samples. */
  public double at(double quantile) {
    if (count == 0) {
      return 0;
    }
    long rank = rank(quantile);
    if (rank == count) {
      return max;
    }
    return count <= exactSamples
        ? select(Arrays.copyOf(values, (int) count), (int) rank - 1)
        : Math.max(min, lowerBound(bucketOf(rank)));
  }

  /** By how much the true quantile may exceed {@link #at}. */
  public double uncertainty(double quantile) {
    return count <= exactSamples
        ? 0
        : Math.min(max, lowerBound(bucketOf(rank(quantile)) + 1) - 1) - at(quantile);
  }

  public long estimatedBytes() {
    return (long) Long.BYTES * (values.length + buckets.length);
  }

  private long rank(double quantile) {
    return Math.max(1, (long) Math.ceil(quantile * count));
  }

  private void addToBucket(long value) {
    long positive = Math.max(0, value);
    int shift = Math.max(0, Long.SIZE - 1 - Long.numberOfLeadingZeros(positive) - PRECISION_BITS);
    int bucket = (shift << PRECISION_BITS) + (int) (positive >> shift);
    if (bucket >= buckets.length) {
      buckets = Arrays.copyOf(buckets, (shift + 2) << PRECISION_BITS);
    }
    buckets[bucket]++;
  }

  private static long lowerBound(int bucket) {
    int shift = Math.max(0, (bucket >> PRECISION_BITS) - 1);
    return (long) (bucket - (shift << PRECISION_BITS)) << shift;
  }

  private int bucketOf(long rank) {
    int bucket = 0;
    long seen = buckets[0];
    while (seen < rank) {
      seen += buckets[++bucket];
    }
    return bucket;
  }

  /** The value at an index of the sorted order, by quickselect (Hoare's FIND, 1961). */
  private static long select(long[] array, int index) {
    int low = 0;
    int high = array.length - 1;
    while (low < high) {
      long pivot = array[(low + high) >>> 1];
      int i = low;
      int j = high;
      while (i <= j) {
        while (array[i] < pivot) {
          i++;
        }
        while (array[j] > pivot) {
          j--;
        }
        if (i <= j) {
          long swapped = array[i];
          array[i++] = array[j];
          array[j--] = swapped;
        }
      }
      if (index <= j) {
        high = j;
      } else if (index >= i) {
        low = i;
      } else {
        return array[index];
      }
    }
    return array[index];
  }
}

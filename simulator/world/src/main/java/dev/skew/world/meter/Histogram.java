package dev.skew.world.meter;

/**
 * A histogram as in the Prometheus client libraries: upper bounds are inclusive, and the last
 * bucket is unbounded.
 */
public final class Histogram {

  private static final double NANOS_PER_SECOND = 1e9;

  private final double[] upperBounds;
  private final long[] counts;
  private double sum;

  /**
   * Creates an empty histogram.
   *
   * @param upperBounds ascending, excluding the unbounded last bucket
   */
  public Histogram(double... upperBounds) {
    for (int i = 1; i < upperBounds.length; i++) {
      if (!(upperBounds[i - 1] < upperBounds[i])) {
        throw new IllegalArgumentException(
            "bounds must rise, got " + upperBounds[i - 1] + " before " + upperBounds[i]);
      }
    }
    this.upperBounds = upperBounds.clone();
    this.counts = new long[upperBounds.length + 1];
  }

  /** Bounds that double from the first one on ({@code prometheus.ExponentialBuckets(_, 2, _)}). */
  public static Histogram doubling(double first, int count) {
    double[] bounds = new double[count];
    double bound = first;
    for (int i = 0; i < count; i++) {
      bounds[i] = bound;
      bound *= 2;
    }
    return new Histogram(bounds);
  }

  /** Bounds for requests, from half a millisecond to ten seconds. */
  public static Histogram ofRequests() {
    return new Histogram(
        0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10);
  }

  /** Records a duration; the bounds are in seconds. */
  public void observeNanos(long nanos) {
    observeNanos(nanos, 1);
  }

  /** Records a duration that occurred a number of times. */
  public void observeNanos(long nanos, int times) {
    double seconds = nanos / NANOS_PER_SECOND;
    int bucket = 0;
    while (bucket < upperBounds.length && seconds > upperBounds[bucket]) {
      bucket++;
    }
    counts[bucket] += times;
    sum += times * seconds;
  }

  public boolean isEmpty() {
    return count() == 0;
  }

  public long count() {
    long total = 0;
    for (long count : counts) {
      total += count;
    }
    return total;
  }

  /** The internal array, which must not be modified. */
  public double[] upperBounds() {
    return upperBounds;
  }

  /** The non-cumulative count per bucket, one more than the bounds; must not be modified. */
  public long[] counts() {
    return counts;
  }

  public double sum() {
    return sum;
  }
}

package dev.skew.world.meter;

import dev.skew.kernel.SimTime;
import java.util.Arrays;

/**
 * A histogram whose quantiles favor recent values, like Cassandra's {@code
 * DecayingEstimatedHistogramReservoir}: bucket bounds grow by 20%, and the weight of a value halves
 * every minute. The count and the sum do not decay.
 */
public final class DecayingHistogram {

  private static final long HALF_LIFE_NANOS = SimTime.MINUTE;

  /** Weights grow from a landmark, which moves before they lose precision. */
  private static final long RESCALE_NANOS = 30 * SimTime.MINUTE;

  private static final long[] BOUNDS = bounds(128);
  private static final double[] EMPTY = {};

  private double[] weights = EMPTY;
  private double totalWeight;
  private long landmarkNanos;
  private double weight;
  private long weightExpiresNanos;
  private long count;
  private long sum;

  private static long[] bounds(int count) {
    long[] bounds = new long[count];
    for (int i = 1; i < count; i++) {
      bounds[i] = Math.max(bounds[i - 1] + 1, Math.round((double) bounds[i - 1] * 1.2));
    }
    return bounds;
  }

  /** Records a value that is not negative. Time must not go back. */
  public void record(long nowNanos, long value) {
    record(nowNanos, value, 1);
  }

  /** Records a value that occurred a number of times. */
  public void record(long nowNanos, long value, int times) {
    if (nowNanos >= weightExpiresNanos) {
      advance(nowNanos);
    }
    int bucket = bucketOf(value);
    if (bucket >= weights.length) {
      weights = Arrays.copyOf(weights, bucket + 1);
    }
    weights[bucket] += times * weight;
    totalWeight += times * weight;
    count += times;
    sum += times * value;
  }

  private static int bucketOf(long value) {
    int found = Arrays.binarySearch(BOUNDS, value);
    return found >= 0 ? found : Math.min(-found - 1, BOUNDS.length - 1);
  }

  /** Values of the same second share a weight. */
  private void advance(long nowNanos) {
    weight = weightAt(nowNanos);
    if (nowNanos - landmarkNanos > RESCALE_NANOS) {
      for (int i = 0; i < weights.length; i++) {
        weights[i] /= weight;
      }
      totalWeight /= weight;
      landmarkNanos = nowNanos;
      weight = 1;
    }
    weightExpiresNanos = nowNanos + SimTime.SECOND;
  }

  private double weightAt(long nowNanos) {
    return StrictMath.pow(2, (double) (nowNanos - landmarkNanos) / HALF_LIFE_NANOS);
  }

  /** Whether the decayed number of values rounds to zero. */
  private boolean hasDecayed(long nowNanos) {
    return count == 0 || totalWeight < weightAt(nowNanos) / 2;
  }

  /** The bucket bounds at rising quantiles; all 0 without recent values. */
  public long[] quantiles(long nowNanos, double[] quantiles) {
    long[] values = new long[quantiles.length];
    if (hasDecayed(nowNanos)) {
      return values;
    }
    int bucket = 0;
    double below = weights[0];
    for (int i = 0; i < quantiles.length; i++) {
      while (below < quantiles[i] * totalWeight && bucket < weights.length - 1) {
        below += weights[++bucket];
      }
      values[i] = BOUNDS[bucket];
    }
    return values;
  }

  /** The weighted mean of the bucket bounds; NaN without recent values. */
  public double mean(long nowNanos) {
    if (hasDecayed(nowNanos)) {
      return Double.NaN;
    }
    double total = 0;
    for (int i = 0; i < weights.length; i++) {
      total += weights[i] * (double) BOUNDS[i];
    }
    return total / totalWeight;
  }

  public long count() {
    return count;
  }

  public long sum() {
    return sum;
  }

  /** Estimated heap of the buckets. */
  public long estimatedBytes() {
    return 80 + 8L * weights.length;
  }
}

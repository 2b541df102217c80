package dev.skew.world.sampling;

import dev.skew.kernel.SimTime;

/**
 * Follows the load that the real requests put on one resource, and tells {@link Sampling} while it
 * is near the limit.
 *
 * <p>The requests of a sample arrive together, so their load comes in bursts. The gauge is
 * therefore a leaky bucket: load fills it, and it drains at the rate of a safe load.
 */
public final class LoadGauge {

  /** Up to this fraction of a resource's capacity, requests rarely wait for each other. */
  private static final double SAFE_UTILIZATION = 0.7;

  /**
   * The bucket holds the capacity of the time between this many samples, within the bounds below.
   */
  private static final int BUCKET_SAMPLES = 5;

  private static final long MIN_BUCKET_NANOS = 200 * SimTime.MILLISECOND;
  private static final long MAX_BUCKET_NANOS = SimTime.SECOND;

  private final Sampling sampling;
  private final String resource;
  private final long bucketNanos;
  private double utilization;
  private double excessNanos;
  private long updatedNanos;

  LoadGauge(Sampling sampling, String resource) {
    this.sampling = sampling;
    this.resource = resource;
    long samplesNanos = BUCKET_SAMPLES * Math.min(sampling.traffic().gapNanos(), MAX_BUCKET_NANOS);
    this.bucketNanos = Math.max(MIN_BUCKET_NANOS, Math.min(samplesNanos, MAX_BUCKET_NANOS));
  }

  /** Adds work of a known length, as the time for which it would use the whole resource. */
  public void addWork(double busyNanos) {
    if (sampling.isUsed()) {
      advance(busyNanos);
    }
  }

  /** Sets how many units are held from now on. A sample can hold more than the limit. */
  public void setHeld(long units, long limit) {
    if (sampling.isUsed()) {
      advance(0);
      utilization = (double) units / Math.max(1, limit);
    }
  }

  /**
   * Reports the connections of a server as a request arrives. Idle connections do not count,
   * because each serves only its own client.
   *
   * @param busy the connections that execute a request
   * @param free how many more the server would accept
   */
  public void checkConnections(long busy, long free) {
    if (busy >= SAFE_UTILIZATION * (busy + free)) {
      markContended();
    }
  }

  /** Reports a state in which requests affect each other at any load, such as a held lock. */
  public void markContended() {
    if (sampling.isUsed()) {
      sampling.onNearLimit(resource);
    }
  }

  private void advance(double addedNanos) {
    long nowNanos = sampling.nowNanos();
    double changeNanos = (utilization - SAFE_UTILIZATION) * (nowNanos - updatedNanos);
    updatedNanos = nowNanos;
    excessNanos = Math.max(0, excessNanos + changeNanos) + addedNanos;
    if (excessNanos > bucketNanos) {
      excessNanos = (double) bucketNanos;
      sampling.onNearLimit(resource);
    }
  }
}

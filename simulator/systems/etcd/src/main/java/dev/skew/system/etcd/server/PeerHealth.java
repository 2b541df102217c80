package dev.skew.system.etcd.server;

import dev.skew.kernel.SimTime;

/**
 * rafthttp's state for one peer: whether it is active ({@code peer_status.go}), and the smoothed
 * round-trip time of its prober ({@code probing_status.go}).
 */
final class PeerHealth {

  private static final long NEVER = -1;

  /** The prober's interval, and the weight of a new sample. */
  private static final long PROBE_NANOS = 4 * SimTime.SECOND;

  private static final double WEIGHT = 0.125;

  /** {@code ConnReadTimeout}, after which a probe or stream that got no answer starts again. */
  private static final long READ_TIMEOUT_NANOS = 5 * SimTime.SECOND;

  private long activeSinceNanos = NEVER;
  private long inactiveSinceNanos = NEVER;
  private long waitingSinceNanos = NEVER;
  private long delayedAtNanos;
  private double delayNanos;
  private long pathNanos;
  private boolean wasUnhealthy;

  boolean isActive() {
    return activeSinceNanos != NEVER;
  }

  boolean isActiveSince(long nanos) {
    return isActive() && activeSinceNanos <= nanos;
  }

  /** Marks the peer active; one that was paused now answers the probe that waited in its socket. */
  void activate(long nowNanos) {
    if (waitingSinceNanos != NEVER && nowNanos - waitingSinceNanos <= READ_TIMEOUT_NANOS) {
      delayNanos = WEIGHT * (double) (nowNanos - waitingSinceNanos);
      delayedAtNanos = nowNanos;
    }
    waitingSinceNanos = NEVER;
    activeSinceNanos = nowNanos;
  }

  /** Handles the end of a stream, and returns whether the peer was active. */
  boolean deactivate(long nowNanos) {
    if (isActive()) {
      activeSinceNanos = NEVER;
      inactiveSinceNanos = nowNanos;
      return true;
    }
    // Only a paused peer keeps accepting connections that then time out.
    boolean isFrozen = inactiveSinceNanos != NEVER && nowNanos - inactiveSinceNanos >= PROBE_NANOS;
    waitingSinceNanos = isFrozen ? nowNanos : NEVER;
    return false;
  }

  /** Whether the peer was unhealthy at the last observation, so that the next follows sooner. */
  boolean wasUnhealthy() {
    return wasUnhealthy;
  }

  /**
   * The value for the histogram.
   *
   * @param currentPathNanos the round trip of the network; 0 without a connection
   */
  long observe(long nowNanos, long currentPathNanos) {
    wasUnhealthy = !isActive();
    pathNanos = currentPathNanos > 0 ? currentPathNanos : pathNanos;
    long probes = (nowNanos - delayedAtNanos) / PROBE_NANOS;
    return pathNanos + (long) (delayNanos * StrictMath.pow(1 - WEIGHT, (double) probes));
  }
}

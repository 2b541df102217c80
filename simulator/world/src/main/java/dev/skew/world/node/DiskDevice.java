package dev.skew.world.node;

/** The device under one or more logs, which serves one request at a time. */
public final class DiskDevice {

  private long idleAtNanos;
  private double slowdown = 1;

  /** Sets the multiplier of service times, which models other tenants of the physical machine. */
  public void slowDown(double factor) {
    slowdown = factor;
  }

  /** Queues a request and returns its completion time. */
  long serve(long nowNanos, long costNanos) {
    idleAtNanos = Math.max(nowNanos, idleAtNanos) + Math.round((double) costNanos * slowdown);
    return idleAtNanos;
  }
}

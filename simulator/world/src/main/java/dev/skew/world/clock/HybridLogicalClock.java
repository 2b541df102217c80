package dev.skew.world.clock;

/**
 * A clock that respects causality and stays near physical time (Kulkarni et al. 2014, figure 5).
 *
 * <p>It is monotonic: after the wall clock steps back, the logical part counts up until it catches
 * up. Like MongoDB's cluster time, it adopts any received timestamp, so one clock in the future
 * advances all others. CockroachDB instead stops a node whose clock is off.
 */
public final class HybridLogicalClock {

  // The latest timestamp issued or received.
  private long lastWallNanos;
  private int lastLogical;

  /** The timestamp of a local event, or of a message about to be sent. */
  public HybridTimestamp tick(long wallNanos) {
    if (wallNanos > lastWallNanos) {
      lastWallNanos = wallNanos;
      lastLogical = 0;
    } else {
      lastLogical++;
    }
    return last();
  }

  /** Merges the timestamp of a received message. */
  public void receive(long wallNanos, HybridTimestamp remote) {
    long wall = Math.max(wallNanos, Math.max(lastWallNanos, remote.wallNanos()));
    int logical = -1;
    if (wall == lastWallNanos) {
      logical = lastLogical;
    }
    if (wall == remote.wallNanos()) {
      logical = Math.max(logical, remote.logical());
    }
    lastWallNanos = wall;
    lastLogical = logical + 1;
  }

  /** The latest timestamp issued or received. */
  public HybridTimestamp last() {
    return new HybridTimestamp(lastWallNanos, lastLogical);
  }
}

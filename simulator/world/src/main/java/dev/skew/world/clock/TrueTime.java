package dev.skew.world.clock;

/**
 * A clock with explicit uncertainty (Corbett et al. 2012, section 3): true time lies in an interval
 * whose half width ε grows with the assumed drift since the last synchronization.
 *
 * <p>Spanner assumes 200 ppm and evicts machines that drift more. The bound is an assumption, not a
 * measurement: if the clock exceeds it, the interval is wrong.
 */
public final class TrueTime {

  /** The drift bound that Spanner assumes. */
  public static final long SPANNER_DRIFT_PPB = 200_000;

  private static final long PPB = 1_000_000_000L;

  private final NodeClock clock;
  private final long driftBoundPpb;
  private long errorNanos;
  private long syncedAtMonotonicNanos;

  /**
   * @param errorNanos bound on the clock's error at virtual time 0
   * @param driftBoundPpb assumed bound on its drift
   */
  public TrueTime(NodeClock clock, long errorNanos, long driftBoundPpb) {
    if (errorNanos < 0 || driftBoundPpb < 0 || driftBoundPpb >= PPB) {
      throw new IllegalArgumentException(
          "error must not be negative and drift must be in [0, 10^9) ppb, got %d ns and %d ppb"
              .formatted(errorNanos, driftBoundPpb));
    }
    this.clock = clock;
    this.errorNanos = errorNanos;
    this.driftBoundPpb = driftBoundPpb;
  }

  /**
   * Records a synchronization.
   *
   * @param errorNanos the remaining error: the offset left to slew, half the round trip and the
   *     server's own error
   */
  public void synced(long nowVirtualNanos, long errorNanos) {
    this.errorNanos = Math.max(0, errorNanos);
    this.syncedAtMonotonicNanos = clock.monotonicNanos(nowVirtualNanos);
  }

  /** ε: the maximum distance of the clock from true time. */
  public long epsilonNanos(long nowVirtualNanos) {
    long elapsedNanos = clock.monotonicNanos(nowVirtualNanos) - syncedAtMonotonicNanos;
    return errorNanos
        + elapsedNanos / PPB * driftBoundPpb
        + elapsedNanos % PPB * driftBoundPpb / PPB;
  }

  /** TT.now(). */
  public Interval now(long nowVirtualNanos) {
    long wall = clock.wallNanos(nowVirtualNanos);
    long epsilon = epsilonNanos(nowVirtualNanos);
    return new Interval(wall - epsilon, wall + epsilon);
  }

  /** TT.after(t): whether the time has definitely passed. */
  public boolean isPast(long nowVirtualNanos, long wallNanos) {
    return now(nowVirtualNanos).earliestNanos() > wallNanos;
  }

  /**
   * Commit wait (section 4.2.1): the delay on the node's clock until a time has definitely passed.
   * It assumes no synchronization in between, so check again when the timer expires.
   */
  public long commitWaitNanos(long nowVirtualNanos, long wallNanos) {
    long remainingNanos = wallNanos - now(nowVirtualNanos).earliestNanos();
    if (remainingNanos < 0) {
      return 0;
    }
    double stretch = (double) PPB / (PPB - driftBoundPpb); // ε grows during the wait
    return (long) Math.ceil(remainingNanos * stretch) + 1;
  }

  /** An interval that contains true time, in nanoseconds since the Unix epoch. */
  public record Interval(long earliestNanos, long latestNanos) {}
}

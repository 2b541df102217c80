package dev.skew.serve.sandbox;

/**
 * Computes the virtual time that a run should have reached, from the time at which its pace was
 * set.
 */
final class Pacer {

  /** A run that lags by more wall time than this does not catch up. */
  private static final double MAX_LAG_NANOS = 1e9;

  private Pace pace;
  private long virtualNanos;
  private long wallNanos;

  Pacer(Pace pace, long virtualNanos, long wallNanos) {
    this.pace = pace;
    this.virtualNanos = virtualNanos;
    this.wallNanos = wallNanos;
  }

  Pace pace() {
    return pace;
  }

  void set(Pace newPace, long nowVirtualNanos, long nowWallNanos) {
    pace = newPace;
    virtualNanos = nowVirtualNanos;
    wallNanos = nowWallNanos;
  }

  long dueNanos(long nowWallNanos) {
    return switch (pace.state()) {
      case PAUSED -> virtualNanos;
      case RUSHING -> pace.untilNanos();
      case RUNNING ->
          Math.max(virtualNanos, pace.skipToNanos())
              + (long) (Math.max(0, nowWallNanos - wallNanos) * pace.speed());
    };
  }

  /**
   * Restarts the schedule from the run's current time if it lags too far.
   *
   * @return whether the schedule was restarted
   */
  boolean resetIfLagging(long nowVirtualNanos, long nowWallNanos) {
    double lateNanos = dueNanos(nowWallNanos) - (double) nowVirtualNanos;
    boolean isTooLate =
        pace.state() == Pace.State.RUNNING && lateNanos / pace.speed() > MAX_LAG_NANOS;
    if (isTooLate) {
      set(pace, nowVirtualNanos, nowWallNanos);
    }
    return isTooLate;
  }
}

package dev.skew.serve.sandbox;

/**
 * The clock setting of a sandbox.
 *
 * @param speed virtual seconds per second while running, up to {@link #MAX_SPEED}
 * @param untilNanos the virtual time at which a fast-forward pauses
 * @param skipToNanos while running, the virtual time up to which it runs at full speed
 */
public record Pace(State state, double speed, long untilNanos, long skipToNanos) {

  /** Faster than any run can go. */
  public static final double MAX_SPEED = 1e6;

  public enum State {
    PAUSED,
    RUNNING,
    /** Fast-forwarding to a time, at which it pauses. */
    RUSHING
  }

  public Pace {
    if (!(speed > 0 && speed <= MAX_SPEED)) {
      throw new IllegalArgumentException(
          "speed must be greater than 0 and at most 1000000, got " + speed);
    }
  }

  public static Pace running(double speed) {
    return new Pace(State.RUNNING, speed, Long.MAX_VALUE, 0);
  }

  public Pace paused() {
    return new Pace(State.PAUSED, speed, Long.MAX_VALUE, 0);
  }

  public Pace fastForwardTo(long nanos) {
    return new Pace(State.RUSHING, speed, nanos, 0);
  }

  /** Runs at full speed to a virtual time, and then at the current speed. */
  public Pace skippingTo(long nanos) {
    return new Pace(State.RUNNING, speed, Long.MAX_VALUE, Math.max(nanos, skipToNanos));
  }

  /** The target of a fast-forward; 0 in any other state. */
  public long fastForwardTargetNanos() {
    return state == State.RUSHING ? untilNanos : 0;
  }

  /** The state at a virtual time; a finished fast-forward counts as paused. */
  public State stateAt(long nowNanos) {
    return state == State.RUSHING && nowNanos >= untilNanos ? State.PAUSED : state;
  }
}

package dev.skew.serve.sandbox;

import org.jspecify.annotations.Nullable;

/**
 * A fast-forward whose caller waits for the result.
 *
 * @param id the idempotency key, unique among the moves of a sandbox
 * @param fromNanos the virtual time at which it was requested
 * @param result null while it is in progress
 */
public record ClockMove(String id, Goal goal, long fromNanos, @Nullable Result result) {

  /**
   * Where a move stops: at a time, or earlier if a condition holds.
   *
   * @param relative whether the time counts from the start of the move instead of the run
   */
  public record Goal(long nanos, boolean relative, @Nullable StopCondition condition) {}

  /**
   * How a move has ended.
   *
   * @param detail why the condition did not hold, could not be evaluated or is in doubt; can be
   *     empty
   */
  public record Result(Outcome outcome, long atNanos, boolean runEnded, String detail) {}

  /** Why a move has ended. */
  public enum Outcome {
    /** The time of the goal has come. For a move with a condition, that is its deadline. */
    TIME,
    /** The condition holds. */
    CONDITION,
    /** The run has ended first. */
    END,
    /** The pace was changed by another request, or at a memory limit. */
    INTERRUPTED,
    /** The condition could not be evaluated. */
    ERROR
  }

  /** The virtual time at which it ends at the latest. */
  long untilNanos() {
    return goal.relative()
        ? fromNanos + Math.min(goal.nanos(), Long.MAX_VALUE - fromNanos)
        : goal.nanos();
  }

  ClockMove endedWith(Result end) {
    return new ClockMove(id, goal, fromNanos, end);
  }
}

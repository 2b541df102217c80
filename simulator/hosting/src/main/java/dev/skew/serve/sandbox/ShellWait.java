package dev.skew.serve.sandbox;

import dev.skew.rehearse.shell.Turn;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A shell command that waits for virtual time to pass.
 *
 * @param untilNanos when it continues at the latest
 * @param isReady whether it can continue earlier
 * @param skip maps the current time to the next time to skip to; null to wait for the clock
 * @param skippingToNanos the target of the latest skip
 * @param isCancelable whether another person can end it in the middle of a skip
 */
public record ShellWait(
    long untilNanos,
    Predicate<SandboxRun> isReady,
    Function<SandboxRun, Turn> then,
    @Nullable LongUnaryOperator skip,
    long skippingToNanos,
    boolean isCancelable) {

  public ShellWait(
      long untilNanos, Predicate<SandboxRun> isReady, Function<SandboxRun, Turn> then) {
    this(untilNanos, isReady, then, null, 0, false);
  }

  public ShellWait skipping(LongUnaryOperator next) {
    return new ShellWait(untilNanos, isReady, then, next, 0, isCancelable);
  }

  public ShellWait cancelable() {
    return new ShellWait(untilNanos, isReady, then, skip, skippingToNanos, true);
  }

  /**
   * Only a cancelable wait reads the run during a skip, so that stepped drills are reproducible.
   */
  public boolean isDone(SandboxRun run) {
    long now = run.nowNanos();
    boolean canEnd = isCancelable || now >= skippingToNanos;
    return run.isOver() || (canEnd && (now >= untilNanos || isReady.test(run)));
  }

  /** Whether the wait is about to move the clock itself. */
  public boolean isSkipDue(long nowNanos) {
    return skip != null && nowNanos >= skippingToNanos;
  }

  /** The wait with its next skip, if one is due. */
  public ShellWait at(long nowNanos) {
    return skip == null || nowNanos < skippingToNanos
        ? this
        : new ShellWait(
            untilNanos,
            isReady,
            then,
            skip,
            Math.min(skip.applyAsLong(nowNanos), untilNanos),
            isCancelable);
  }
}

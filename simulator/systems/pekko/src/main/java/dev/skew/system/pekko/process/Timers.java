package dev.skew.system.pekko.process;

import java.util.Comparator;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** The pending timers of a process, by its monotonic clock. */
public final class Timers {

  private static final Comparator<Timer> BY_DUE_TIME =
      Comparator.<Timer>comparingLong(timer -> timer.dueNanos)
          .thenComparingLong(timer -> timer.sequence);

  private final PriorityQueue<Timer> pending = new PriorityQueue<>(BY_DUE_TIME);
  private long sequence;

  Timers() {}

  /** An action that runs once, unless it is canceled first. */
  public static final class Timer {

    private final long dueNanos;
    private final long sequence;

    /** Null once it has run or was canceled. */
    private @Nullable Runnable action;

    private Timer(long dueNanos, long sequence, Runnable action) {
      this.dueNanos = dueNanos;
      this.sequence = sequence;
      this.action = action;
    }

    /** Returns false if the timer has already run or been canceled. */
    public boolean cancel() {
      boolean wasPending = action != null;
      action = null;
      return wasPending;
    }
  }

  Timer add(long dueNanos, Runnable action) {
    Timer timer = new Timer(dueNanos, sequence++, action);
    pending.add(timer);
    return timer;
  }

  /** The time of the next timer; {@link Long#MAX_VALUE} if there is none. */
  long nextDueNanos() {
    while (!pending.isEmpty() && pending.element().action == null) {
      pending.remove();
    }
    return pending.isEmpty() ? Long.MAX_VALUE : pending.element().dueNanos;
  }

  /** Removes the next timer that is due and returns its action; null if none is due. */
  @Nullable Runnable takeDue(long nowNanos) {
    if (nextDueNanos() > nowNanos) {
      return null;
    }
    Timer timer = pending.remove();
    Runnable action = timer.action;
    timer.action = null;
    return action;
  }
}

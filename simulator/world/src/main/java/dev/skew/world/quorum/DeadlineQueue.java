package dev.skew.world.quorum;

import dev.skew.kernel.Horizon;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/**
 * A FIFO queue of non-decreasing deadlines that share one timer, so that operations that complete
 * in time cost no timer event.
 */
final class DeadlineQueue {

  /** The rounding error by which a timer on a drifting clock may fire early. */
  private static final long ROUNDING_NANOS = 1_000;

  private final StoreContext context;
  private final long token;
  private final long delayNanos;
  private final LongPredicate isOpen;
  private long[] ids = new long[8];
  private long[] dueNanos = new long[8];
  private int head;
  private int size;
  private boolean armed;
  private long armedNanos;

  /** The number of superseded timers that are still pending. */
  private int staleTimers;

  private double factor = 1;

  /**
   * @param isOpen whether an operation is still pending
   */
  DeadlineQueue(StoreContext context, long token, long delayNanos, LongPredicate isOpen) {
    this.context = context;
    this.token = token;
    this.delayNanos = delayNanos;
    this.isOpen = isOpen;
  }

  void add(long id) {
    if (size == ids.length) {
      grow();
    }
    int index = head + size++ & ids.length - 1;
    ids[index] = id;
    dueNanos[index] = nextDueNanos();
    arm();
  }

  /**
   * Sets the timeout multiplier. If the timeout shrinks, pending deadlines are capped to the new
   * one, which keeps the queue ordered.
   */
  void setFactor(double newFactor) {
    factor = newFactor;
    long latest = nextDueNanos();
    for (int i = 0; i < size; i++) {
      int index = head + i & ids.length - 1;
      dueNanos[index] = Math.min(dueNanos[index], latest);
    }
    if (armed && size > 0 && dueNanos[head] < armedNanos) {
      armed = false;
      staleTimers++;
      arm();
    }
  }

  long timeoutNanos() {
    return factor == 1 ? delayNanos : Horizon.truncate(delayNanos * factor);
  }

  private long nextDueNanos() {
    return context.localNanos() + timeoutNanos();
  }

  /** Handles the timer: reports the pending operations that are due, and rearms it. */
  void fire(LongConsumer onDue) {
    long now = context.localNanos();
    if (staleTimers > 0 && (!armed || now + ROUNDING_NANOS < armedNanos)) {
      staleTimers--;
      return;
    }
    armed = false;
    while (size > 0) {
      long id = ids[head];
      boolean open = isOpen.test(id);
      if (open && dueNanos[head] > now) {
        break;
      }
      head = head + 1 & ids.length - 1;
      size--;
      if (open) {
        onDue.accept(id);
      }
    }
    arm();
  }

  private void arm() {
    if (!armed && size > 0) {
      armed = true;
      armedNanos = dueNanos[head];
      context.setTimer(token, Math.max(0, armedNanos - context.localNanos()));
    }
  }

  private void grow() {
    long[] newIds = new long[2 * ids.length];
    long[] newDueNanos = new long[2 * ids.length];
    for (int i = 0; i < size; i++) {
      int index = head + i & ids.length - 1;
      newIds[i] = ids[index];
      newDueNanos[i] = dueNanos[index];
    }
    ids = newIds;
    dueNanos = newDueNanos;
    head = 0;
  }
}

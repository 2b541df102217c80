package dev.skew.world.service;

import static dev.skew.kernel.Checks.check;

import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A limited resource, with the requests that wait for it in order of arrival. */
final class WaitingLine<T extends WaitingLine.Waiter> {
  private final ServiceContext context;
  private final IntSupplier limit;
  private final BooleanSupplier isExhausted;
  private final Occupancy occupancy;
  private final ArrayDeque<T> line = new ArrayDeque<>();
  private int length;
  private boolean isServing;
  private boolean isPolling;

  /** A group of requests that need the resource. */
  abstract static class Waiter {
    /** The requests that have neither started nor left. */
    int waiting;

    boolean isInLine;

    Waiter(int count) {
      waiting = count;
    }

    /** Some requests have got the resource, which they must release. */
    abstract void start(int count);

    /** Some requests found the line full. */
    abstract void overflow(int count);

    /** Called at the head of the line, so that requests that are no longer wanted can leave. */
    void onTurn() {}
  }

  /**
   * @param resource its name in a warning
   * @param isExhausted whether nothing may start, whatever the occupancy estimates
   */
  WaitingLine(
      ServiceContext context, String resource, IntSupplier limit, BooleanSupplier isExhausted) {
    this.context = context;
    this.isExhausted = isExhausted;
    this.limit = limit;
    this.occupancy = Occupancy.of(context, resource, limit);
  }

  /** The simulated requests in the line. */
  int length() {
    return length;
  }

  /** The waiting requests, as the process would report them. */
  int reportedLength() {
    return length > 0 ? length : occupancy.unseenWaiting();
  }

  /** The units in use, as the process would report them. */
  int inUse() {
    int units = limit.getAsInt();
    return length > 0 ? Math.max(units, occupancy.inUse(units)) : occupancy.inUse(units);
  }

  /** Starts as many requests as possible, and queues the others up to a length. */
  void join(T waiter, int maxLength) {
    long contentionNanos = occupancy.onArrival(waiter.waiting, limit.getAsInt());
    if (maxLength == 0) {
      int lost = occupancy.lost(waiter.waiting, limit.getAsInt());
      start(waiter, waiter.waiting - lost);
      overflow(waiter, lost);
    } else if (contentionNanos > 0 && length == 0) {
      context.after(contentionNanos, () -> enter(waiter, maxLength));
    } else {
      enter(waiter, maxLength);
    }
  }

  /** Takes a waiter's requests out of the line, and returns their number. */
  int leave(Waiter waiter) {
    int count = waiter.waiting;
    length -= waiter.isInLine ? count : 0;
    waiter.waiting = 0; // it is removed when it reaches the head
    while (!line.isEmpty() && line.getFirst().waiting == 0) {
      line.removeFirst();
    }
    return count;
  }

  /** The first waiter in the line that meets a condition. */
  @Nullable T find(Predicate<T> condition) {
    for (T waiter : line) {
      if (waiter.waiting > 0 && condition.test(waiter)) {
        return waiter;
      }
    }
    return null;
  }

  void release(int count, long heldNanos) {
    occupancy.release(count, heldNanos);
    if (!isPolling) {
      serve();
    }
  }

  /** Starts waiting requests while there is room. */
  void serve() {
    if (isServing) { // a request that fails as it starts would otherwise recurse
      return;
    }
    isServing = true;
    while (length > 0 && available() > 0) {
      T head = line.getFirst();
      head.onTurn();
      int count = Math.min(head.waiting, available());
      length -= count;
      if (count == head.waiting && line.peekFirst() == head) {
        line.removeFirst();
      }
      start(head, count);
    }
    isServing = false;
    check(length >= 0, "%d requests wait", length);
  }

  private int available() {
    return isExhausted.getAsBoolean() ? 0 : occupancy.available(limit.getAsInt());
  }

  private void enter(T waiter, int maxLength) {
    if (length == 0) {
      start(waiter, Math.min(waiter.waiting, available()));
    }
    overflow(waiter, waiter.waiting - Math.max(0, maxLength - length));
    if (waiter.waiting > 0) {
      waiter.isInLine = true;
      line.addLast(waiter);
      length += waiter.waiting;
      poll();
    }
  }

  private void start(T waiter, int count) {
    if (count > 0) {
      waiter.waiting -= count;
      occupancy.occupy(count);
      waiter.start(count);
    }
  }

  private void overflow(T waiter, int count) {
    if (count > 0) {
      waiter.waiting -= count;
      waiter.overflow(count);
    }
  }

  private void poll() {
    if (!isPolling && length > 0 && occupancy.pollNanos() > 0) {
      isPolling = true;
      context.after(
          occupancy.pollNanos(),
          () -> {
            serve();
            isPolling = false;
            poll();
          });
    }
  }
}

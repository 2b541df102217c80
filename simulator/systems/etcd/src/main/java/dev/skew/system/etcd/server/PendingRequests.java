package dev.skew.system.etcd.server;

import dev.skew.kernel.SequenceMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Requests that wait for a result. All have the same timeout, so deadlines are in arrival order and
 * one timer suffices.
 */
final class PendingRequests {

  /** Receives the outcome of a request. */
  interface Waiter {

    /** The request's command was applied here. */
    void onApplied(KvStore.Applied result);

    /** The request timeout has expired. */
    void onTimeout();

    /** The command was refused and will never be applied. */
    void onDropped();

    /** The client canceled the request before its command was submitted. */
    void onCanceled();

    /** A digest of the client and its request ID. */
    long request();
  }

  private record Pending(long dueNanos, Waiter waiter) {}

  private final SequenceMap<Pending> requests = new SequenceMap<>();

  /** A lower bound on the IDs of pending requests. */
  private long oldest;

  private long newest;

  /**
   * Adds a request.
   *
   * @param id higher than all earlier IDs, with a deadline that is no earlier
   */
  void add(long id, long dueNanos, Waiter waiter) {
    if (requests.size() == 0) {
      oldest = id;
    }
    newest = id;
    requests.put(id, new Pending(dueNanos, waiter));
  }

  boolean isEmpty() {
    return requests.size() == 0;
  }

  int size() {
    return requests.size();
  }

  int count(LongPredicate request) {
    int count = 0;
    for (Pending each : requests.values()) {
      count += request.test(each.waiter().request()) ? 1 : 0;
    }
    return count;
  }

  boolean contains(long id) {
    return requests.get(id) != null;
  }

  /** The ID of the command for a client's request, or 0. */
  long idOf(long request) {
    if (requests.size() > 0) {
      for (long id = oldest; id <= newest; id++) {
        Pending pending = requests.get(id);
        if (pending != null && pending.waiter().request() == request) {
          return id;
        }
      }
    }
    return 0;
  }

  /** Removes and returns the waiter for {@code id}. */
  @Nullable Waiter remove(long id) {
    Pending removed = requests.remove(id);
    return removed == null ? null : removed.waiter();
  }

  /** When the oldest unanswered request times out, or {@link Long#MAX_VALUE}. */
  long nextDeadlineNanos() {
    if (requests.size() == 0) {
      return Long.MAX_VALUE;
    }
    Pending first = requests.get(oldest);
    while (first == null) {
      first = requests.get(++oldest);
    }
    return first.dueNanos();
  }

  /** Times out all expired requests, oldest first. */
  void expire(long nowNanos) {
    while (nextDeadlineNanos() <= nowNanos) {
      Waiter waiter = remove(oldest);
      if (waiter != null) {
        waiter.onTimeout();
      }
    }
  }
}

package dev.skew.world.service;

import dev.skew.world.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** A call that an instance has received, from its arrival to its response. */
final class Job {

  /** The caller, or null for external load. */
  final @Nullable NodeId caller;

  final ServiceMessage.Call call;
  final long arrivedNanos;

  /** The propagated deadline, or {@link Long#MAX_VALUE} for none. */
  final long deadlineNanos;

  /** How long it may wait in the queue. */
  final long maxWaitNanos;

  /** The index of the next dependency. */
  int step;

  /** The dependency call in flight. */
  @Nullable Call outstanding;

  boolean cancelled;

  Job(@Nullable NodeId caller, ServiceMessage.Call call, long arrivedNanos, long maxWaitNanos) {
    this.caller = caller;
    this.call = call;
    this.arrivedNanos = arrivedNanos;
    this.deadlineNanos =
        call.remainingNanos() == 0 ? Long.MAX_VALUE : arrivedNanos + call.remainingNanos();
    this.maxWaitNanos = maxWaitNanos;
  }

  ServiceRequest request() {
    return call.request();
  }

  boolean isExpired(long nowNanos) {
    return nowNanos >= deadlineNanos;
  }

  boolean hasWaitedTooLong(long nowNanos) {
    return nowNanos - arrivedNanos > maxWaitNanos;
  }

  /** A call to a dependency, with all of its attempts. */
  interface Call {

    /** Cancels the call. */
    void abandon();
  }
}

package dev.skew.rehearse.simulation;

import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.function.Consumer;

/** Tells which requests of users needed a service. */
public interface RequestTracker {

  /**
   * How one request relates to the service.
   *
   * @param share the part of it that called the service: 0 or 1, unless it stands for many requests
   * @param isBlocked whether it failed on the way to the service, and might have called it
   * @param lastResponseNanos when the last call to the service ended; 0 if there was none
   */
  record Use(double share, boolean isBlocked, long lastResponseNanos) {
    public static final Use NONE = new Use(0, /* isBlocked= */ false, 0);
  }

  /**
   * A call to the service that no user waits for, such as the delivery of a message.
   *
   * @param atNanos when it ended
   */
  record BackgroundCall(long atNanos, boolean isServed) {}

  /** Reports such calls, for as long as no request of a user has reached the service. */
  default void observeBackgroundCalls(Consumer<BackgroundCall> observer) {}

  /** Call once for each operation of a workload, when it completes. */
  Use onCompleted(Invocation invocation, Completion completion);
}

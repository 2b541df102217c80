package dev.skew.world.service;

import dev.skew.kernel.SimTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The calls that wait while a client reconnects, with the defaults of ioredis 6. */
final class OfflineQueue {

  /** Its {@code retryStrategy}, without the jitter of up to 200 ms. */
  private static final long FIRST_PAUSE_NANOS = 50 * SimTime.MILLISECOND;

  private static final long MAX_PAUSE_NANOS = 5 * SimTime.SECOND;

  /** All waiting calls fail after each series of {@code maxRetriesPerRequest} + 1 failures. */
  private static final int FAILURES_PER_FLUSH = 21;

  private final ServiceContext context;

  /** With the timer of its timeout, the oldest first. */
  private final Map<OutgoingCall, ServiceTimer> waiting = new LinkedHashMap<>();

  /** Null while the client is connected. */
  private @Nullable ServiceTimer reconnection;

  private int failures;

  OfflineQueue(ServiceContext context) {
    this.context = context;
  }

  /** Keeps a call that has found no connection. */
  void hold(OutgoingCall call, long timeoutNanos) {
    waiting.put(call, context.after(timeoutNanos, () -> fail(call, Result.TIMEOUT)));
    if (reconnection == null) {
      failures = 1;
      reconnectAfter(FIRST_PAUSE_NANOS);
    }
  }

  /** Removes a call without a result, and returns whether it was waiting. */
  boolean withdraw(OutgoingCall call) {
    ServiceTimer timeout = waiting.remove(call);
    if (timeout != null) {
      timeout.cancel();
    }
    return timeout != null;
  }

  void onConnected() {
    if (reconnection != null) {
      reconnection.cancel();
      reconnection = null;
      List.copyOf(waiting.keySet()).forEach(this::resend);
    }
  }

  private void reconnectAfter(long pauseNanos) {
    reconnection = context.after(pauseNanos, () -> reconnect(pauseNanos));
  }

  /** One of the calls stands for the attempt to connect. */
  private void reconnect(long lastPauseNanos) {
    reconnectAfter(Math.min(2 * lastPauseNanos, MAX_PAUSE_NANOS));
    if (++failures % FAILURES_PER_FLUSH == 0) {
      List.copyOf(waiting.keySet()).forEach(call -> fail(call, Result.UNREACHABLE));
    } else {
      waiting.keySet().stream().findFirst().ifPresent(this::resend);
    }
  }

  private void resend(OutgoingCall call) {
    if (withdraw(call)) {
      call.repeatAttempt();
    }
  }

  private void fail(OutgoingCall call, Result result) {
    if (withdraw(call)) {
      call.complete(result);
    }
  }
}

package dev.skew.world.replica;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The metadata lock of the table (manual 8.11.4). An open transaction holds it shared, and {@code
 * ALTER TABLE} needs it exclusively. A pending exclusive request has priority, so every later
 * statement waits behind it, reads too. A waiting thread does not notice that its client has left.
 */
final class MetadataRule {

  /** The default and maximum of {@code lock_wait_timeout}, which needs no timer. */
  static final long NO_TIMEOUT_NANOS =
      ServerVariable.LOCK_WAIT_TIMEOUT.max() * ServerVariable.LOCK_WAIT_TIMEOUT.scale();

  /** A statement that waits for the lock. */
  record Wait(
      long thread,
      boolean isExclusive,
      long sinceNanos,
      Runnable onGranted,
      Consumer<SqlError> onFailed) {}

  private final ServerContext context;

  /** The waits, by timer number, in the order of arrival. */
  private final Map<Long, Wait> waits = new LinkedHashMap<>();

  private long lastWait;
  private boolean isHeld;

  MetadataRule(ServerContext context) {
    this.context = context;
  }

  /** Whether a request would have to wait. */
  boolean blocks(boolean isExclusive) {
    return isHeld && (isExclusive || !waits.isEmpty());
  }

  void await(
      long thread,
      boolean isExclusive,
      long timeoutNanos,
      Runnable onGranted,
      Consumer<SqlError> onFailed) {
    waits.put(++lastWait, new Wait(thread, isExclusive, context.localNanos(), onGranted, onFailed));
    if (timeoutNanos < NO_TIMEOUT_NANOS) {
      context.setTimer(ReplicaTimer.Kind.METADATA_WAIT, lastWait, timeoutNanos);
    }
  }

  /** Sets whether a transaction is open. Call {@link #grant} once it has ended. */
  void setHeld(boolean isOpen) {
    isHeld = isOpen;
  }

  /** Runs the waiting statements, unless an exclusive request is still blocked. */
  void grant() {
    if (!isHeld || waits.values().stream().noneMatch(Wait::isExclusive)) {
      List<Wait> granted = new ArrayList<>(waits.values());
      waits.clear();
      granted.forEach(wait -> wait.onGranted().run());
    }
  }

  void onTimeout(long number) {
    fail(number, SqlError.lockWaitTimeout());
  }

  /** Fails the statement of a thread, if it waits. */
  void interrupt(long thread) {
    for (Map.Entry<Long, Wait> entry : waits.entrySet()) {
      if (entry.getValue().thread() == thread) {
        fail(entry.getKey(), SqlError.interrupted());
        return;
      }
    }
  }

  private void fail(long number, SqlError error) {
    Wait wait = waits.remove(number);
    if (wait != null) {
      wait.onFailed().accept(error);
      if (wait.isExclusive()) {
        grant();
      }
    }
  }

  Collection<Wait> waits() {
    return waits.values();
  }
}

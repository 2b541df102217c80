package dev.skew.world.replica;

import dev.skew.kernel.SimTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The row locks of an idle transaction. Writes to its rows wait in order, each for at most {@code
 * innodb_lock_wait_timeout}. Plain reads use a snapshot and do not wait.
 */
final class LockRule {

  /** A statement that waits for the lock of a row, and stands for {@code count} real ones. */
  record Wait(
      long thread,
      int count,
      String key,
      long sinceNanos,
      Runnable onGranted,
      Consumer<SqlError> onFailed) {}

  private final ServerContext context;
  private final Connections connections;
  private final MetadataRule metadata;

  /** The waits, by timer number, in the order of arrival. */
  private final Map<Long, Wait> waits = new LinkedHashMap<>();

  private long lastWait;
  private @Nullable Connection holder;
  private double rowRatio;

  LockRule(ServerContext context, MetadataRule metadata) {
    this.metadata = metadata;
    this.context = context;
    this.connections = context.connections;
  }

  /** An open transaction that has only read is continued, and any other ends first. */
  void begin(double ratio) {
    if (hasLockedRows()) {
      end(/* isRolledBack= */ false);
    }
    Connection connection =
        holder == null ? connections.connect(Account.BATCH, Account.BATCH.externalHost()) : holder;
    if (connection == null) {
      context.record(new ReplicaEvent.TransactionEnded(context.self, /* isRolledBack= */ false));
      return;
    }
    holder = connection;
    metadata.setHeld(true);
    rowRatio = ratio;
    context.record(new ReplicaEvent.TransactionBegan(context.self, connection.id, ratio > 0));
    context.setTimer(ReplicaTimer.Kind.WAIT_TIMEOUT, connection.id, connection.waitTimeoutNanos);
  }

  boolean hasLockedRows() {
    return holder != null && rowRatio > 0;
  }

  /** Ends the transaction, if there is one, and runs the statements that waited for it. */
  void end(boolean isRolledBack) {
    if (holder == null) {
      return;
    }
    connections.close(holder, isRolledBack);
    holder = null;
    metadata.setHeld(false);
    context.record(new ReplicaEvent.TransactionEnded(context.self, isRolledBack));
    List<Wait> granted = new ArrayList<>(waits.values());
    waits.clear();
    for (Wait wait : granted) {
      recordWaitTime(wait);
      wait.onGranted().run();
    }
    metadata.grant();
  }

  void onWaitTimeout(long thread) {
    if (holder != null && holder.id == thread) {
      end(/* isRolledBack= */ true);
    }
  }

  /** The locked rows are spread evenly over the keys, including those that do not exist yet. */
  boolean isLocked(String key) {
    return holder != null && ((key.hashCode() * 0x9E3779B97F4A7C15L) >>> 11) * 0x1p-53 < rowRatio;
  }

  void await(long thread, int count, String key, Runnable onGranted, Consumer<SqlError> onFailed) {
    waits.put(++lastWait, new Wait(thread, count, key, context.localNanos(), onGranted, onFailed));
    context.counters.add(ServerCounter.LOCK_WAITS, count);
    long timeout = context.variable(ServerVariable.INNODB_LOCK_WAIT_TIMEOUT);
    context.setTimer(ReplicaTimer.Kind.LOCK_WAIT, lastWait, timeout);
  }

  void onLockWaitTimeout(long number) {
    Wait wait = waits.remove(number);
    if (wait != null) {
      context.record(new ReplicaEvent.LockWaitTimedOut(context.self, wait.thread(), wait.key()));
      fail(wait, SqlError.lockWaitTimeout());
    }
  }

  /** Fails the statement of a thread, if it waits for a lock. */
  void interrupt(long thread) {
    metadata.interrupt(thread);
    for (Map.Entry<Long, Wait> entry : waits.entrySet()) {
      Wait wait = entry.getValue();
      if (wait.thread() == thread) {
        waits.remove(entry.getKey());
        fail(wait, SqlError.interrupted());
        return;
      }
    }
  }

  private void fail(Wait wait, SqlError error) {
    recordWaitTime(wait);
    context.counters.add(ServerCounter.ROLLBACKS, wait.count());
    wait.onFailed().accept(error);
  }

  private void recordWaitTime(Wait wait) {
    long millis = (context.localNanos() - wait.sinceNanos()) / SimTime.MILLISECOND;
    context.counters.add(ServerCounter.LOCK_WAIT_MILLIS, millis * wait.count());
    context.counters.raise(ServerCounter.MAX_LOCK_WAIT_MILLIS, millis);
  }

  @Nullable Connection holder() {
    return holder;
  }

  Collection<Wait> waits() {
    return waits.values();
  }

  long estimatedBytes() {
    return (waits.size() + metadata.waits().size()) * 200L;
  }
}

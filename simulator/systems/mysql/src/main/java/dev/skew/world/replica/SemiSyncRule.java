package dev.skew.world.replica;

import static dev.skew.world.replica.ServerVariable.RPL_SEMI_SYNC_SOURCE_ENABLED;

import java.util.ArrayDeque;

/**
 * The source's side of semisynchronous replication, at the wait point {@code AFTER_SYNC} (manual
 * 17.4.10). A transaction that is on disk is sent, but commits only when one replica has
 * acknowledged it. After a timeout nothing waits, until a replica has caught up.
 */
final class SemiSyncRule {

  private static final long NANOS_PER_MICRO = 1_000;

  /** A transaction that stands for {@code count} real ones. */
  private record Wait(long sinceNanos, int count) {}

  private final ServerContext context;
  private final ServerState state;

  /** The transactions that are on disk and not committed. */
  private final ArrayDeque<Wait> waits = new ArrayDeque<>();

  private boolean isEnabled;
  private boolean isOn;
  private boolean isTimerSet;
  private long timer;
  private long acknowledgedIndex;
  private LogPosition acknowledged = LogPosition.UNKNOWN;

  SemiSyncRule(ServerContext context, ServerState state) {
    this.context = context;
    this.state = state;
  }

  boolean isEnabled() {
    return isEnabled;
  }

  boolean isOn() {
    return isOn;
  }

  /** Applies a possible change of the variables. Once enabled, it is on even without a replica. */
  void onConfigured() {
    if (isEnabled != (context.variable(RPL_SEMI_SYNC_SOURCE_ENABLED) == 1)) {
      isEnabled = !isEnabled;
      isOn = isEnabled;
      releaseWaits();
    }
    isTimerSet = false; // the timeout may be shorter now
    onTimer(++timer);
  }

  /** A failover tool enables it on the primary alone, because an applier would wait as well. */
  void onRoleChanged(boolean isPrimary) {
    if (state.configuration.isSemiSync()) {
      state.configuration.persist(RPL_SEMI_SYNC_SOURCE_ENABLED, isPrimary ? 1 : 0);
      context.setVariable(RPL_SEMI_SYNC_SOURCE_ENABLED, isPrimary ? 1 : 0);
      onConfigured();
    }
  }

  /** Releases all synced transactions from waiting. */
  void releaseWaits() {
    waits.clear();
    acknowledgedIndex = state.syncedIndex;
  }

  /** The highest index that may be committed. */
  long committableIndex() {
    return isOn ? Math.min(acknowledgedIndex, state.syncedIndex) : state.syncedIndex;
  }

  /** Handles the sync of one more transaction. */
  void onSynced(int count) {
    if (isOn) {
      waits.addLast(new Wait(context.localNanos(), count));
      setTimer();
    } else if (isEnabled) {
      context.counters.add(ServerCounter.SEMI_SYNC_NO_TX, count);
    }
  }

  /** Handles a replica's acknowledgment of the log up to a position. */
  void onAcknowledged(long index, LogPosition position) {
    if (!isEnabled || index < acknowledgedIndex) {
      return;
    }
    acknowledgedIndex = index;
    acknowledged = position;
    while (waits.size() > Math.max(0, state.syncedIndex - index)) {
      Wait wait = waits.removeFirst();
      long micros = (context.localNanos() - wait.sinceNanos()) / NANOS_PER_MICRO;
      context.counters.add(ServerCounter.SEMI_SYNC_YES_TX, wait.count());
      context.counters.add(ServerCounter.SEMI_SYNC_TX_WAITS, wait.count());
      context.counters.add(ServerCounter.SEMI_SYNC_TX_WAIT_MICROS, micros * wait.count());
    }
    if (!isOn && index >= state.syncedIndex) {
      isOn = true;
      context.record(new ReplicaEvent.SemiSyncSwitched(context.self, true, position, position));
    }
  }

  void onTimer(long number) {
    if (number != timer) {
      return;
    }
    isTimerSet = false;
    if (waits.isEmpty()) {
      return;
    }
    if (remainingNanos() > 0) {
      setTimer();
      return;
    }
    isOn = false;
    context.counters.increment(ServerCounter.SEMI_SYNC_NO_TIMES);
    waits.forEach(each -> context.counters.add(ServerCounter.SEMI_SYNC_NO_TX, each.count()));
    waits.clear();
    LogPosition waitedFor = state.log.endOf(state.committedIndex + 1);
    context.record(new ReplicaEvent.SemiSyncSwitched(context.self, false, waitedFor, acknowledged));
  }

  /** One timer serves the oldest wait, so that a healthy source sets one per timeout. */
  private void setTimer() {
    if (!isTimerSet) {
      isTimerSet = true;
      context.setTimer(ReplicaTimer.Kind.SEMI_SYNC, timer, remainingNanos());
    }
  }

  private long remainingNanos() {
    return waits.getFirst().sinceNanos()
        + context.variable(ServerVariable.RPL_SEMI_SYNC_SOURCE_TIMEOUT)
        - context.localNanos();
  }
}

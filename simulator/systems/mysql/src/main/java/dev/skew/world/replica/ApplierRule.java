package dev.skew.world.replica;

import dev.skew.kernel.SimTime;
import dev.skew.world.replica.ReplicaStatus.IoState;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The applier, or SQL thread, which executes the relay log serially (manual 17.2.3) and waits until
 * each transaction is {@code SOURCE_DELAY} old (manual 17.4.11). A row conflict stops it until an
 * operator intervenes.
 */
final class ApplierRule {

  /** {@code replica_transaction_retries}: how often a lock wait may time out. */
  private static final int LOCK_RETRIES = 10;

  /** A transaction in the relay log, and where it ends in the source's log. */
  private record RelayEntry(LoggedTransaction transaction, LogPosition end) {}

  /** The transaction that has stopped the thread, and the error of the worker. */
  record Failure(Gtid gtid, SqlError error, long wallNanos) {}

  private final ServerContext context;
  private final ServerState state;
  private final CommitRule commits;
  private final LockRule locks;
  private final MetadataRule metadata;
  private final ArrayDeque<RelayEntry> relay = new ArrayDeque<>();

  private GtidSet retrieved;

  /** The executed set when the relay log was started. */
  private GtidSet beforeRelay;

  private boolean running;
  private @Nullable Failure failure;
  private SqlError lastError = SqlError.NONE;
  private long clockDifferenceSeconds;

  /** The transaction at the head of the relay log, while it is being applied. */
  private @Nullable LoggedTransaction current;

  /** The transaction that is in the binary log and not yet on disk. */
  private @Nullable LoggedTransaction committing;

  private long attempt;
  private long lastSourceSeconds;
  private long executedSourceNanos;

  private LogPosition read = LogPosition.UNKNOWN;
  private LogPosition executed = LogPosition.UNKNOWN;
  private LogPosition committingEnd = LogPosition.UNKNOWN;
  private long relayBytes;
  private int lockRetries;

  /** When the thread started its transaction or became idle, on the monotonic clock. */
  private long sinceNanos;

  /** The wait from then until the current transaction is old enough. */
  private long waitNanos;

  ApplierRule(
      ServerContext context,
      ServerState state,
      CommitRule commits,
      LockRule locks,
      MetadataRule metadata) {
    this.metadata = metadata;
    this.locks = locks;
    this.context = context;
    this.state = state;
    this.commits = commits;
    this.retrieved = state.executed;
    this.beforeRelay = retrieved;
  }

  boolean isRunning() {
    return running;
  }

  SqlError lastError() {
    return lastError;
  }

  @Nullable Failure failure() {
    return failure;
  }

  void clearError() {
    lastError = SqlError.NONE;
    failure = null;
  }

  /** {@code Retrieved_Gtid_Set}. */
  GtidSet relayed() {
    return retrieved.minus(beforeRelay);
  }

  /** A copy of some rows, with the changes that are not committed yet. */
  Map<String, String> afterRelayLog(Map<String, String> rows) {
    Map<String, String> changed = new HashMap<>(rows); // never iterated
    Stream.concat(Stream.ofNullable(committing), relay.stream().map(RelayEntry::transaction))
        .map(LoggedTransaction::change)
        .forEach(change -> changed.compute(change.key(), (key, former) -> change.value()));
    return changed;
  }

  /** The transactions that are executed or in the relay log. */
  GtidSet retrieved() {
    return retrieved;
  }

  /** Whether all received transactions are executed. */
  boolean isDrained() {
    return relay.isEmpty() && committing == null;
  }

  /** The source's commit time of the last executed transaction, or 0 for none. */
  long executedSourceNanos() {
    return executedSourceNanos;
  }

  /** Sets how far this clock is ahead of the source's, which is measured once per connection. */
  void setClockDifference(long seconds) {
    clockDifferenceSeconds = seconds;
  }

  /** {@code START REPLICA SQL_THREAD}, which retries a failed transaction. */
  void start() {
    if (!running && state.source().isPresent()) {
      running = true;
      clearError();
      lockRetries = 0;
      sinceNanos = context.localNanos();
      context.record(new ReplicaEvent.ThreadStarted(context.self, ReplicaThread.SQL));
      applyNext();
    }
  }

  /** {@code STOP REPLICA SQL_THREAD}, which rolls back the uncommitted transaction. */
  void stop() {
    if (running) {
      stopWith(SqlError.NONE);
    }
  }

  /** Deletes the relay log, so that the receiver fetches unexecuted transactions again. */
  void discardRelay() {
    relay.clear();
    relayBytes = 0;
    read = LogPosition.UNKNOWN;
    executed = LogPosition.UNKNOWN;
    committingEnd = LogPosition.UNKNOWN;
    abandonAttempt();
    retrieved = committing == null ? state.executed : state.executed.with(committing.gtid());
    beforeRelay = retrieved;
  }

  /** Resets the read position after a change of the source or its position. */
  void resetReadPosition() {
    read = LogPosition.UNKNOWN;
  }

  /** Resets the applier after a clone has replaced the server's data. */
  void restart() {
    committing = null;
    discardRelay();
  }

  /** Appends transactions to the relay log, skipping the server's own logged writes. */
  void onReceived(
      List<LoggedTransaction> transactions, List<LogPosition> ends, LogPosition readTo) {
    for (int i = 0; i < transactions.size(); i++) {
      LoggedTransaction transaction = transactions.get(i);
      Gtid gtid = transaction.gtid();
      if (!retrieved.contains(gtid)) {
        retrieved = retrieved.with(gtid);
        boolean isOwn = gtid.server().equals(context.self.name());
        if (!isOwn || !commits.isLogged(gtid)) {
          relay.addLast(new RelayEntry(transaction, ends.get(i)));
          relayBytes += transaction.bytes();
        }
      }
    }
    readTo(readTo);
    applyNext();
  }

  /** Records how far the receiver has read the source's log. */
  void readTo(LogPosition position) {
    read = position;
    if (isDrained()) {
      setExecutedPosition(position);
    }
  }

  /** Records the position at which a restart resumes, once the relay log is drained. */
  private void setExecutedPosition(LogPosition position) {
    executed = position;
    if (state.position != null && position.file() > 0) {
      state.position = position;
    }
  }

  /** Sets {@code SOURCE_DELAY} and restarts the current wait. */
  void setDelay(long nanos) {
    state.delayNanos = nanos;
    abandonAttempt();
    applyNext();
  }

  void onTimer(long number) {
    LoggedTransaction transaction = current;
    if (transaction == null || number != attempt) {
      return;
    }
    boolean isExecuted = commits.isLogged(transaction.gtid());
    if (!isExecuted && awaitLockIfBlocked(transaction.change(), number)) {
      return;
    }
    current = null;
    lockRetries = 0;
    if (!isExecuted && conflicts(transaction.change())) {
      fail(conflictError(relay.getFirst()));
      return;
    }
    committingEnd = relay.removeFirst().end();
    relayBytes -= transaction.bytes();
    if (isExecuted) {
      onCommitted(); // skipped without an error (manual 17.1.3.2)
    } else {
      committing = transaction;
      commits.onApplied(transaction);
    }
  }

  /** The applier ignores {@code lock_wait_timeout}. */
  private boolean awaitLockIfBlocked(RowChange change, long number) {
    boolean isAlter = change.target() == RowChange.Target.DEFINITION;
    boolean isKv = change.target() == RowChange.Target.KV;
    if ((isAlter || isKv) && metadata.blocks(isAlter)) {
      metadata.await(
          ServerThread.APPLIER_ID,
          isAlter,
          MetadataRule.NO_TIMEOUT_NANOS,
          () -> onTimer(number),
          error -> onLockFailed(number, error));
      return true;
    }
    if (isKv && locks.isLocked(change.key())) {
      locks.await(
          ServerThread.APPLIER_ID,
          1,
          change.key(),
          () -> onTimer(number),
          error -> onLockFailed(number, error));
      return true;
    }
    return false;
  }

  /**
   * A row is found by its primary key alone: an update of a row with another value succeeds
   * silently (manual 17.5.1.28, {@code replica_exec_mode = STRICT}).
   */
  private boolean conflicts(RowChange change) {
    return change.changesRow()
        && state.has(change.target(), change.key()) == (change.kind() == RowChange.Kind.INSERT);
  }

  private SqlError conflictError(RelayEntry head) {
    RowChange change = head.transaction().change();
    Gtid gtid = head.transaction().gtid();
    if (!context.settings.server().legacyProtocol()) {
      return SqlError.rowEvent(change, head.end());
    }
    return change.kind() == RowChange.Kind.INSERT
        ? SqlError.duplicateKey(change.key(), gtid)
        : SqlError.rowNotFound(change.kind(), change.key(), gtid);
  }

  private void fail(SqlError error) {
    RelayEntry head = relay.getFirst();
    Gtid gtid = head.transaction().gtid();
    failure = new Failure(gtid, error.ofWorker(gtid, head.end()), context.wallNanos());
    if (context.settings.server().legacyProtocol()) {
      stopWith(error);
    } else {
      context.record(new ReplicaEvent.WorkerFailed(context.self, failure.error()));
      stopWith(error.ofCoordinator(gtid, head.end()));
    }
  }

  private void onLockFailed(long number, SqlError error) {
    if (number != attempt) {
      return;
    }
    if (++lockRetries > LOCK_RETRIES) {
      fail(error);
    } else {
      onTimer(number);
    }
  }

  private void abandonAttempt() {
    current = null;
    attempt++;
    locks.interrupt(ServerThread.APPLIER_ID);
  }

  /** Continues after the applied transaction is committed. */
  void onCommitted() {
    if (committing != null) {
      executedSourceNanos = committing.wallNanos();
    }
    committing = null;
    if (relay.isEmpty()) {
      setExecutedPosition(read);
    } else {
      executed = committingEnd;
    }
    sinceNanos = context.localNanos();
    applyNext();
  }

  /**
   * {@code Seconds_Behind_Source}, as {@code show_slave_status_send_data} in MySQL 8.0's
   * rpl_replica.cc computes it: whole seconds since the timestamp of the current event, minus the
   * clock difference at connection time. It is NULL if the applier is stopped, or idle without a
   * connected receiver. It is 0 if the applier is idle with a connected receiver, however long that
   * has been silent, or on a channel that has never connected.
   */
  @Nullable Long secondsBehindSource(IoState io, long wallNanos) {
    if (!running) {
      return null;
    }
    if (isDrained()) {
      return io == IoState.YES || state.isChannelNew ? 0L : null;
    }
    long nowSeconds = Math.floorDiv(wallNanos, SimTime.SECOND);
    return Math.max(0, nowSeconds - lastSourceSeconds - clockDifferenceSeconds);
  }

  private void applyNext() {
    if (!running || committing != null || current != null || relay.isEmpty()) {
      return;
    }
    LoggedTransaction head = relay.getFirst().transaction();
    current = head;
    lastSourceSeconds = Math.floorDiv(head.wallNanos(), SimTime.SECOND);
    long applyNanos = context.settings.applyTime().sampleNanos(context.random.nextDouble());
    sinceNanos = context.localNanos();
    waitNanos = delayNanos(head);
    context.setTimer(ReplicaTimer.Kind.APPLY, ++attempt, waitNanos + applyNanos);
  }

  /** The remaining {@code SOURCE_DELAY} of a transaction, corrected for the clock difference. */
  private long delayNanos(LoggedTransaction transaction) {
    if (state.delayNanos == 0) {
      return 0;
    }
    long age =
        context.wallNanos() - transaction.wallNanos() - clockDifferenceSeconds * SimTime.SECOND;
    return Math.max(0, state.delayNanos - age);
  }

  private void stopWith(SqlError error) {
    running = false;
    lastError = error;
    abandonAttempt();
    context.record(new ReplicaEvent.ThreadStopped(context.self, ReplicaThread.SQL, error));
  }

  int relayLogSize() {
    return relay.size();
  }

  long relayBytes() {
    return relayBytes;
  }

  LogPosition readPosition() {
    return read;
  }

  LogPosition executedPosition() {
    return executed;
  }

  long sinceNanos() {
    return sinceNanos;
  }

  /** {@code SQL_Remaining_Delay}; null unless it waits for a transaction to be old enough. */
  @Nullable Long remainingDelayNanos(long localNanos) {
    long remaining = sinceNanos + waitNanos - localNanos;
    return current != null && remaining > 0 ? remaining : null;
  }

  ServerThread.@Nullable State threadState(long localNanos) {
    if (!running) {
      return null;
    }
    if (current == null) {
      return committing == null ? ServerThread.State.DRAINED : ServerThread.State.COMMITTING;
    }
    if (metadata.waits().stream().anyMatch(wait -> wait.thread() == ServerThread.APPLIER_ID)) {
      return ServerThread.State.METADATA_LOCK;
    }
    return remainingDelayNanos(localNanos) == null
        ? ServerThread.State.APPLYING
        : ServerThread.State.DELAYING;
  }
}

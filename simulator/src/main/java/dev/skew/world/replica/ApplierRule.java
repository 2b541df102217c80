package dev.skew.world.replica;

import dev.skew.kernel.SimTime;
import dev.skew.world.replica.ReplicaStatus.IoState;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The applier, or SQL thread: executes the relay log one transaction after the other (manual
 * 17.2.3), none before it is {@code SOURCE_DELAY} old (manual 17.4.11). What its tables contradict
 * stops it, until somebody does something about it.
 */
final class ApplierRule {

  /** {@code replica_transaction_retries}: how often a lock wait may time out. */
  private static final int LOCK_RETRIES = 10;

  /** A transaction in the relay log, and where it ends in the source's log. */
  private record Relayed(LoggedTransaction transaction, LogPosition end) {}

  /** The transaction that has stopped the thread, and the error of the worker. */
  record Failure(Gtid gtid, SqlError error, long wallNanos) {}

  private final ServerContext context;
  private final ServerState state;
  private final CommitRule commits;
  private final LockRule locks;
  private final MetadataRule metadata;
  private final ArrayDeque<Relayed> relay = new ArrayDeque<>();

  private GtidSet retrieved;

  /** What was executed when the relay log began. */
  private GtidSet beforeRelay;

  private boolean running;
  private @Nullable Failure failure;
  private SqlError lastError = SqlError.NONE;
  private long clockDifferenceSeconds;

  /** The transaction at the head of the relay log, while the thread is at it. */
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

  /** When the thread turned to its transaction or became idle, on the monotonic clock. */
  private long sinceNanos;

  /** How long after that the current transaction is old enough. */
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

  /** What was executed or waits in the relay log. */
  GtidSet retrieved() {
    return retrieved;
  }

  /** Whether all that was received is executed. */
  boolean isDrained() {
    return relay.isEmpty() && committing == null;
  }

  /** When the source wrote what was executed last, by its own clock; 0 before there was any. */
  long executedSourceNanos() {
    return executedSourceNanos;
  }

  /** By how much this clock is ahead of the source's, taken once for a connection. */
  void clockDifferenceIs(long seconds) {
    clockDifferenceSeconds = seconds;
  }

  /** {@code START REPLICA SQL_THREAD}: what failed is tried again. */
  void start() {
    if (!running && state.source().isPresent()) {
      running = true;
      clearError();
      lockRetries = 0;
      sinceNanos = context.localNanos();
      context.note(new ReplicaEvent.ThreadStarted(context.self, ReplicaThread.SQL));
      next();
    }
  }

  /** {@code STOP REPLICA SQL_THREAD}: what is not committed is rolled back. */
  void stop() {
    if (running) {
      stopped(SqlError.NONE);
    }
  }

  /** The relay log is deleted; the receiver fetches anew what is not executed. */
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

  /** The receiver will read another log, or the same from another position. */
  void forgetReadPosition() {
    read = LogPosition.UNKNOWN;
  }

  /** A copy of another server has taken the place of all that was here. */
  void restart() {
    committing = null;
    discardRelay();
  }

  /** The server's own writes may come back, and are not executed again. */
  void received(List<LoggedTransaction> transactions, List<LogPosition> ends, LogPosition readTo) {
    for (int i = 0; i < transactions.size(); i++) {
      LoggedTransaction transaction = transactions.get(i);
      Gtid gtid = transaction.gtid();
      if (!retrieved.contains(gtid)) {
        retrieved = retrieved.with(gtid);
        boolean isOwn = gtid.server().equals(context.self.name());
        if (!isOwn || !commits.isLogged(gtid)) {
          relay.addLast(new Relayed(transaction, ends.get(i)));
          relayBytes += transaction.bytes();
        }
      }
    }
    readTo(readTo);
    next();
  }

  /** The receiver has read the source's log up to a position. */
  void readTo(LogPosition position) {
    read = position;
    if (isDrained()) {
      executedUpTo(position);
    }
  }

  /** Everything that was received is executed, so a restart can resume here. */
  private void executedUpTo(LogPosition position) {
    executed = position;
    if (state.position != null && position.file() > 0) {
      state.position = position;
    }
  }

  /** Sets {@code SOURCE_DELAY}: the wait for it begins anew. */
  void delay(long nanos) {
    state.delayNanos = nanos;
    abandonAttempt();
    next();
  }

  void onTimer(long number) {
    LoggedTransaction transaction = current;
    if (transaction == null || number != attempt) {
      return;
    }
    boolean isExecuted = commits.isLogged(transaction.gtid());
    if (!isExecuted && awaitsLock(transaction.change(), number)) {
      return;
    }
    current = null;
    lockRetries = 0;
    if (!isExecuted && conflicts(transaction.change())) {
      fail(conflict(relay.getFirst()));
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
  private boolean awaitsLock(RowChange change, long number) {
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
    return change.isOfRow()
        && state.has(change.target(), change.key()) == (change.kind() == RowChange.Kind.INSERT);
  }

  private SqlError conflict(Relayed head) {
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
    Relayed head = relay.getFirst();
    Gtid gtid = head.transaction().gtid();
    failure = new Failure(gtid, error.ofWorker(gtid, head.end()), context.wallNanos());
    if (context.settings.server().legacyProtocol()) {
      stopped(error);
    } else {
      context.note(new ReplicaEvent.WorkerFailed(context.self, failure.error()));
      stopped(error.ofCoordinator(gtid, head.end()));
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

  /** The transaction that was applied is committed. */
  void onCommitted() {
    if (committing != null) {
      executedSourceNanos = committing.wallNanos();
    }
    committing = null;
    if (relay.isEmpty()) {
      executedUpTo(read);
    } else {
      executed = committingEnd;
    }
    sinceNanos = context.localNanos();
    next();
  }

  /**
   * {@code Seconds_Behind_Source}, as {@code show_slave_status_send_data} in MySQL 8.0's
   * rpl_replica.cc reckons it: whole seconds from the timestamp of the event that is executed to
   * this clock, less the difference of the clocks when the connection began. NULL while the applier
   * stands, or has nothing to do and no receiver is connected; 0 when it has nothing to do and one
   * is, even if nothing has come for a minute. A channel that has never connected also reads 0.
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

  private void next() {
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

  /** How long a transaction is still too young, by the clocks as the replica compares them. */
  private long delayNanos(LoggedTransaction transaction) {
    if (state.delayNanos == 0) {
      return 0;
    }
    long age =
        context.wallNanos() - transaction.wallNanos() - clockDifferenceSeconds * SimTime.SECOND;
    return Math.max(0, state.delayNanos - age);
  }

  private void stopped(SqlError error) {
    running = false;
    lastError = error;
    abandonAttempt();
    context.note(new ReplicaEvent.ThreadStopped(context.self, ReplicaThread.SQL, error));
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

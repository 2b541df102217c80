package dev.skew.world.replica;

import dev.skew.kernel.SimTime;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.replica.RowChange.Target;
import dev.skew.world.topology.NodeId;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * How a transaction is committed: into the binary log, the log to disk, then to replicas and into
 * the tables, and only then to its client (manual 17.1.6.4, {@code sync_binlog = 1}). {@link
 * SemiSyncRule} can delay the last two steps.
 */
final class CommitRule {

  private static final int EVENT_BYTES = 150;
  private static final int REDO_BLOCK_BYTES = 512;
  private static final long DISK_FULL_RETRY_NANOS = SimTime.MINUTE;

  /**
   * A transaction that is in the log and perhaps not on disk.
   *
   * @param client the workload client that waits for it
   * @param session how another client learns the outcome; both are null for the applier
   */
  private record Pending(
      long index,
      LoggedTransaction transaction,
      @Nullable NodeId client,
      long request,
      @Nullable Consumer<SqlError> session) {}

  /** A statement that changes nothing, if the log up to {@code index} comes to be committed. */
  private record Vain(long index, NodeId client, long request) {}

  private final ServerContext context;
  private final ServerState state;
  private final SemiSyncRule semiSync;
  private final ArrayDeque<Pending> pending = new ArrayDeque<>();
  private final ArrayDeque<Vain> vain = new ArrayDeque<>();

  /** The transaction that finds no room on the disk, 0 for none: those after it are not written. */
  private long blockedIndex;

  CommitRule(ServerContext context, ServerState state, SemiSyncRule semiSync) {
    this.semiSync = semiSync;
    this.context = context;
    this.state = state;
  }

  /** A client's statement; refused where the server takes none. */
  void onWrite(NodeId client, ClientRequest request) {
    if (state.readOnly) {
      context.refuse(client, request.id(), SqlError.readOnly(!state.isAdministratorExempt));
      return;
    }
    if (request.operation() instanceof Operation.Delete delete
        && !isThere(Target.KV, delete.key())) {
      context.counters.increment(ServerCounter.LOOKUPS);
      context.counters.increment(ServerCounter.READ_ONLY_COMMITS);
      vain.addLast(new Vain(isIdle() ? 0 : pending.getLast().index(), client, request.id()));
      answerVain(0);
      return;
    }
    RowChange change = change(request.operation());
    if (change == null) {
      context.refuse(client, request.id(), SqlError.unsupported());
      return;
    }
    Gtid gtid = new Gtid(context.self.name(), lastOwnNumber() + 1);
    int bytes = EVENT_BYTES + change.key().length() + request.valueBytes();
    append(
        new LoggedTransaction(gtid, change, context.wallNanos(), bytes),
        client,
        request.id(),
        null);
  }

  /**
   * A statement of a client that is not part of a workload.
   *
   * @param gtid {@code gtid_next}; null for the server's next own
   * @param onEnded gets {@link SqlError#NONE} if the transaction is committed
   */
  void onAdministered(RowChange change, @Nullable Gtid gtid, Consumer<SqlError> onEnded) {
    Gtid next = gtid == null ? new Gtid(context.self.name(), lastOwnNumber() + 1) : gtid;
    int bytes = EVENT_BYTES + change.key().length();
    append(new LoggedTransaction(next, change, context.wallNanos(), bytes), null, 0, onEnded);
  }

  /** What a replica executes it logs as well ({@code log_replica_updates}), as it stood. */
  void onApplied(LoggedTransaction transaction) {
    append(transaction, null, 0, null);
  }

  /**
   * The log is on disk up to a place.
   *
   * @return whether the applier's transaction was among those committed by it
   */
  boolean onPersisted(long index) {
    while (state.syncedIndex < Math.min(index, state.log.lastIndex())) {
      state.syncNext();
      semiSync.onSynced();
    }
    boolean applied = commit();
    if (blockedIndex != 0 && blockedIndex <= index) {
      blockedIndex = 0;
      pending.stream().filter(next -> next.index() > state.syncedIndex).forEach(this::write);
    } else if (blockedIndex == index + 1 && !context.settings.server().legacyProtocol()) {
      onRetry(blockedIndex); // the earlier commits may have let old files expire
    }
    return applied;
  }

  boolean canCommit() {
    return state.committedIndex < semiSync.committableIndex();
  }

  /**
   * Commits what is on disk and needs no acknowledgment.
   *
   * @return whether the applier's transaction was among it
   */
  boolean commit() {
    boolean applied = false;
    while (canCommit()) {
      Pending done = pending.removeFirst();
      state.commitNext();
      if (done.session() != null) {
        context.note(new ReplicaEvent.AdminCommitted(context.self, done.transaction().gtid()));
        done.session().accept(SqlError.NONE);
        continue;
      }
      if (done.transaction().change().target() == Target.KV) {
        count(done.transaction(), done.client() == null);
      }
      if (done.client() == null) {
        applied = true;
      } else {
        committed(done, done.client());
      }
    }
    answerVain(state.committedIndex);
    return applied;
  }

  /**
   * The disk of the binary log is full. The server does not give up: whoever wants to commit waits,
   * and it tries again every minute (manual B.3.4.3; {@code MY_WAIT_IF_FULL}).
   */
  void onDiskFull(long index) {
    if (blockedIndex == 0) {
      context.note(new ReplicaEvent.DiskFull(context.self, state.log.end()));
    }
    blockedIndex = blockedIndex == 0 ? index : Math.min(blockedIndex, index);
    if (blockedIndex == index) {
      var timer = new ReplicaTimer(ReplicaTimer.Kind.DISK_FULL, index);
      context.emit(new ReplicaEffect.SetTimer(timer, DISK_FULL_RETRY_NANOS));
    }
  }

  /** Perhaps somebody has made room: the first that waits finds out for all. */
  void onRetry(long index) {
    pending.stream()
        .filter(next -> next.index() == index && index == blockedIndex)
        .forEach(this::write);
  }

  private void write(Pending next) {
    context.emit(new ReplicaEffect.Append(next.index(), next.transaction().bytes()));
  }

  /** Whether the log has a transaction, committed or about to be. */
  boolean isLogged(Gtid gtid) {
    return state.executed.contains(gtid)
        || pending.stream().anyMatch(each -> each.transaction().gtid().equals(gtid));
  }

  boolean isBlocked() {
    return blockedIndex != 0;
  }

  boolean isIdle() {
    return pending.isEmpty();
  }

  /** What is under way is of a history that is no longer this server's. */
  void forget() {
    for (Pending each : pending) {
      if (each.client() != null) {
        context.connections.finish(each.client(), each.request());
      } else if (each.session() != null) {
        each.session().accept(SqlError.interrupted());
      }
    }
    vain.forEach(each -> context.connections.finish(each.client(), each.request()));
    pending.clear();
    vain.clear();
    semiSync.forget();
    blockedIndex = 0;
  }

  private void count(LoggedTransaction transaction, boolean isApplied) {
    Counters counters = context.counters;
    RowChange.Kind kind = transaction.change().kind();
    counters.increment(
        switch (kind) {
          case INSERT -> isApplied ? ServerCounter.APPLIED_INSERTS : ServerCounter.ROWS_INSERTED;
          case UPDATE -> isApplied ? ServerCounter.APPLIED_UPDATES : ServerCounter.ROWS_UPDATED;
          case DELETE -> isApplied ? ServerCounter.APPLIED_DELETES : ServerCounter.ROWS_DELETED;
        });
    if (!isApplied && kind != RowChange.Kind.INSERT) {
      counters.increment(ServerCounter.LOOKUPS);
      counters.increment(ServerCounter.ROWS_READ);
    }
    long blocks = (transaction.bytes() - 1L) / REDO_BLOCK_BYTES + 1;
    counters.add(ServerCounter.REDO_BYTES, blocks * REDO_BLOCK_BYTES);
  }

  private void committed(Pending done, NodeId client) {
    Gtid gtid = done.transaction().gtid();
    context.note(new ReplicaEvent.Committed(context.self, gtid, done.transaction().change().key()));
    acknowledge(client, done.request(), done.index());
  }

  /** "0 rows affected", of which a log of rows says nothing. */
  private void answerVain(long committedIndex) {
    while (!vain.isEmpty() && vain.getFirst().index() <= committedIndex) {
      Vain done = vain.removeFirst();
      acknowledge(done.client(), done.request(), done.index());
    }
  }

  private void acknowledge(NodeId client, long request, long index) {
    String executed = state.executed.toString();
    context.respond(
        client, new ClientResponse(request, Outcome.OK, List.of(), executed, index, ""));
  }

  private void append(
      LoggedTransaction transaction,
      @Nullable NodeId client,
      long request,
      @Nullable Consumer<SqlError> session) {
    long index = state.log.append(transaction, context.wallNanos());
    pending.addLast(new Pending(index, transaction, client, request, session));
    if (blockedIndex == 0) {
      write(pending.getLast());
    }
  }

  private long lastOwnNumber() {
    String self = context.self.name();
    long last = state.executed.lastOf(self);
    // With gtid_next, the latest one need not be the highest.
    for (Pending each : pending) {
      Gtid gtid = each.transaction().gtid();
      if (gtid.server().equals(self)) {
        last = Math.max(last, gtid.number());
      }
    }
    return last;
  }

  private @Nullable RowChange change(Operation operation) {
    if (operation instanceof Operation.Put put) {
      RowChange.Kind kind =
          isThere(Target.KV, put.key()) ? RowChange.Kind.UPDATE : RowChange.Kind.INSERT;
      return new RowChange(kind, put.key(), put.value());
    }
    return operation instanceof Operation.Delete delete
        ? new RowChange(RowChange.Kind.DELETE, delete.key(), null)
        : null;
  }

  /** Transactions before this one hold their rows' locks until they are committed. */
  boolean isThere(Target target, String key) {
    return latest(target, key)
        .map(change -> change.kind() != RowChange.Kind.DELETE)
        .orElseGet(() -> state.has(target, key));
  }

  /** Whether a row of {@code app.kv} has a value once the pending transactions are committed. */
  boolean hasValue(String key, String value) {
    return latest(Target.KV, key)
        .map(change -> value.equals(change.value()))
        .orElseGet(() -> value.equals(state.table.get(key)));
  }

  private Optional<RowChange> latest(Target target, String key) {
    Iterator<Pending> latestFirst = pending.descendingIterator();
    while (latestFirst.hasNext()) {
      RowChange change = latestFirst.next().transaction().change();
      if (change.target() == target && change.key().equals(key)) {
        return Optional.of(change);
      }
    }
    return Optional.empty();
  }

  /** Estimated heap of the commits that wait for the disk. */
  long estimatedBytes() {
    return (pending.size() + vain.size()) * 150L;
  }
}

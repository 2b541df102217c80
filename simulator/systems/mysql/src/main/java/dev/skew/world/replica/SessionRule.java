package dev.skew.world.replica;

import dev.skew.world.replica.AdminStatement.AlterTable;
import dev.skew.world.replica.AdminStatement.CommitEmpty;
import dev.skew.world.replica.AdminStatement.DeleteHeartbeat;
import dev.skew.world.replica.AdminStatement.Verb;
import dev.skew.world.replica.AdminStatement.Write;
import dev.skew.world.replica.RowChange.Kind;
import dev.skew.world.replica.RowChange.Target;
import dev.skew.world.replica.ServerThread.State;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The writes of clients that are not part of a workload: administrators and the heartbeat. */
final class SessionRule {

  private static final int KEPT_RESULTS = 64;

  /** A statement and its sequence number in this process. */
  private record Session(long number, Connection connection, AdminStatement statement) {}

  private final ServerContext context;
  private final ServerState state;
  private final LockRule locks;
  private final MetadataRule metadata;
  private final CommitRule commits;
  private final TreeMap<Long, StatementResult> results = new TreeMap<>();
  private long statements;

  /** The log index of the latest heartbeat. */
  private long heartbeatIndex;

  SessionRule(
      ServerContext context,
      ServerState state,
      LockRule locks,
      MetadataRule metadata,
      CommitRule commits) {
    this.context = context;
    this.state = state;
    this.locks = locks;
    this.metadata = metadata;
    this.commits = commits;
  }

  long statements() {
    return statements;
  }

  Optional<StatementResult> result(long number) {
    return Optional.ofNullable(results.get(number));
  }

  /** Like pt-heartbeat, it has one session, and so writes nothing while its last commit waits. */
  void onHeartbeat(int serverId) {
    if (!state.readOnly && !state.rebuilding && heartbeatIndex <= state.committedIndex) {
      String key = Integer.toString(serverId);
      Kind kind = commits.exists(Target.HEARTBEAT, key) ? Kind.UPDATE : Kind.INSERT;
      commits.onAdminWrite(new RowChange(kind, key, "", Target.HEARTBEAT), null, error -> {});
      heartbeatIndex = state.log.lastIndex();
    }
  }

  void onStatement(AdminStatement statement) {
    Connection connection = context.connections.connectAdministrator();
    connection.sql = statement.sql();
    run(new Session(++statements, connection, statement));
  }

  /** Runs again from the start after each wait. */
  private void run(Session session) {
    session.connection().state = State.COMMITTING;
    AdminStatement statement = session.statement();
    if (statement instanceof CommitEmpty empty) {
      commitEmpty(session, empty.gtid());
    } else if (state.isSuperReadOnly() && !(statement instanceof Write any && any.isForced())) {
      fail(session, SqlError.readOnly(/* isSuper= */ true));
    } else if (statement instanceof DeleteHeartbeat delete) {
      deleteHeartbeats(session, delete);
    } else if (metadata.blocks(statement instanceof AlterTable)) {
      awaitMetadata(session);
    } else if (statement instanceof Write write) {
      write(session, write);
    } else {
      commits.onAdminWrite(RowChange.ALTER, null, completion(session, 0));
    }
  }

  /** A GTID that is already executed is skipped without an error (manual 17.1.3.2). */
  private void commitEmpty(Session session, Gtid gtid) {
    if (commits.isLogged(gtid)) {
      succeed(session, 0);
    } else {
      context.record(new ReplicaEvent.DataEdited(context.self));
      commits.onAdminWrite(RowChange.EMPTY, gtid, completion(session, 0));
    }
  }

  private void awaitMetadata(Session session) {
    session.connection().state = State.METADATA_LOCK;
    long ownNanos = session.statement() instanceof AlterTable alter ? alter.lockWaitNanos() : 0;
    metadata.await(
        session.connection().id,
        session.statement() instanceof AlterTable,
        ownNanos > 0 ? ownNanos : context.variable(ServerVariable.LOCK_WAIT_TIMEOUT),
        () -> run(session),
        error -> fail(session, error));
  }

  private void write(Session session, Write write) {
    String key = write.key();
    if (locks.isLocked(key)) {
      session.connection().state = State.UPDATING;
      locks.await(
          session.connection().id, 1, key, () -> run(session), error -> fail(session, error));
      return;
    }
    boolean exists = commits.exists(Target.KV, key);
    Verb verb = write.verb();
    if (verb == Verb.INSERT && exists) {
      fail(session, SqlError.duplicateEntry(key));
    } else if (!exists && (verb == Verb.UPDATE || verb == Verb.DELETE)) {
      succeed(session, 0);
    } else if (verb != Verb.DELETE && commits.hasValue(key, write.value())) {
      // Row-based logging writes nothing for an unchanged row, although REPLACE counts it.
      succeed(session, verb == Verb.REPLACE ? 1 : 0);
    } else {
      RowChange change =
          verb == Verb.DELETE
              ? new RowChange(Kind.DELETE, key, null)
              : new RowChange(exists ? Kind.UPDATE : Kind.INSERT, key, write.value());
      context.record(new ReplicaEvent.DataEdited(context.self));
      change(session, List.of(change), write.isLogged(), verb == Verb.REPLACE && exists ? 2 : 1);
    }
  }

  private void deleteHeartbeats(Session session, DeleteHeartbeat delete) {
    List<RowChange> changes =
        state.heartbeats.keySet().stream()
            .filter(id -> (id == delete.serverId()) != delete.isOthers())
            .map(String::valueOf)
            .filter(key -> commits.exists(Target.HEARTBEAT, key))
            .map(key -> new RowChange(Kind.DELETE, key, null, Target.HEARTBEAT))
            .toList();
    change(session, changes, delete.isLogged(), changes.size());
  }

  /** A logged transaction has one row, so each change is committed on its own. */
  private void change(Session session, List<RowChange> changes, boolean isLogged, int rows) {
    if (!isLogged || changes.isEmpty()) {
      changes.forEach(each -> state.apply(each, context.wallNanos(), CloneRule.ROW_BYTES));
      succeed(session, rows);
      return;
    }
    for (int i = 0; i < changes.size(); i++) {
      Consumer<SqlError> done = i == changes.size() - 1 ? completion(session, rows) : error -> {};
      commits.onAdminWrite(changes.get(i), null, done);
    }
  }

  private Consumer<SqlError> completion(Session session, int rows) {
    return error -> end(session, new StatementResult(error.code() == 0 ? rows : 0, error));
  }

  private void succeed(Session session, int rows) {
    end(session, new StatementResult(rows, SqlError.NONE));
  }

  private void fail(Session session, SqlError error) {
    end(session, new StatementResult(0, error));
  }

  private void end(Session session, StatementResult result) {
    context.connections.close(session.connection(), session.connection().isAbandoned);
    results.put(session.number(), result);
    if (results.size() > KEPT_RESULTS) {
      results.pollFirstEntry();
    }
    if (session.statement() instanceof AlterTable) {
      context.record(new ReplicaEvent.AlterEnded(context.self, result.error()));
    }
  }
}

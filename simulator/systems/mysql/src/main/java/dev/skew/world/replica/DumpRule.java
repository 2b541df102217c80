package dev.skew.world.replica;

import dev.skew.world.replica.ReplicaMessage.BinlogEvents;
import dev.skew.world.replica.ReplicaMessage.DumpRequest;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The source's dump threads, one per connected replica, which stream the existing log and then new
 * transactions (manual 17.2.3). A new request or a broken connection ends a replica's previous
 * thread.
 */
final class DumpRule {

  private static final int MAX_BATCH_SIZE = 64;

  private static final class Dump {

    final long session;
    final GtidSet replicaGtids;
    final Connection connection;
    final boolean isSemiSync;
    long nextIndex;
    long messages;
    long lastSentNanos;

    Dump(DumpRequest request, Connection connection, long nextIndex, boolean isSemiSync) {
      this.connection = connection;
      this.session = request.session();
      this.replicaGtids = request.had();
      this.isSemiSync = isSemiSync;
      this.nextIndex = nextIndex;
    }
  }

  private final ServerContext context;
  private final ServerState state;
  private final SemiSyncRule semiSync;
  private final Map<NodeId, Dump> dumps = new TreeMap<>();
  private boolean isHeartbeatScheduled;

  DumpRule(ServerContext context, ServerState state, SemiSyncRule semiSync) {
    this.semiSync = semiSync;
    this.context = context;
    this.state = state;
  }

  void onRequest(NodeId replica, DumpRequest request) {
    close(replica, /* isAborted= */ true);
    Optional<SqlError> refusal =
        authenticate(replica, request.channel()).or(() -> checkRequest(replica, request));
    if (refusal.isPresent()) {
      context.send(replica, new ReplicaMessage.DumpRefused(request.session(), refusal.get()));
      return;
    }
    Connection connection = context.connections.connect(Account.REPL, replica.name());
    if (connection == null) {
      SqlError error = context.connections.connectError(Account.REPL, replica.name());
      context.send(replica, new ReplicaMessage.DumpRefused(request.session(), error));
      return;
    }
    connection.state = ServerThread.State.DUMPING;
    LogPosition from = request.from();
    long first = from == null ? state.log.firstMissing(request.had()) : state.log.indexAt(from);
    Dump dump = new Dump(request, connection, first, request.isSemiSync() && offersSemiSync());
    if (dump.isSemiSync) {
      semiSync.onAcknowledged(Math.min(first - 1, state.syncedIndex), state.log.startOf(first));
    }
    dumps.put(replica, dump);
    context.send(
        replica,
        new ReplicaMessage.DumpStarted(
            request.session(), context.wallNanos(), state.log.startOf(first), dump.isSemiSync));
    dump.lastSentNanos = context.localNanos();
    send(replica, dump);
    scheduleHeartbeat();
  }

  /**
   * A replica looks for the plugin's variable when it connects, and falls back to asynchronous
   * replication if the source lacks it ({@code repl_semi_slave_request_dump}). Its value is not
   * checked.
   */
  private boolean offersSemiSync() {
    return !context.settings.server().negotiatesSemiSync()
        || state.configuration.has(ServerVariable.RPL_SEMI_SYNC_SOURCE_ENABLED);
  }

  void onAcknowledged(NodeId replica, ReplicaMessage.Acknowledged ack) {
    Dump dump = dumps.get(replica);
    if (dump != null && dump.session == ack.session()) {
      semiSync.onAcknowledged(ack.index(), ack.position());
    }
  }

  int semiSyncClients() {
    return (int) dumps.values().stream().filter(dump -> dump.isSemiSync).count();
  }

  void onClosed(NodeId replica, long session) {
    Dump dump = dumps.get(replica);
    if (dump != null && dump.session == session) {
      close(replica, /* isAborted= */ false);
    }
  }

  void onDisconnected(NodeId replica) {
    close(replica, /* isAborted= */ true);
  }

  /** Ends a dump thread. Its replica reconnects. */
  void kill(Connection connection) {
    for (NodeId replica : List.copyOf(dumps.keySet())) {
      if (replica.name().equals(connection.host)) {
        end(replica);
      }
    }
  }

  private void end(NodeId replica) {
    Dump dump = close(replica, /* isAborted= */ true);
    if (dump != null) {
      context.send(replica, new ReplicaMessage.DumpEnded(dump.session));
    }
  }

  private @Nullable Dump close(NodeId replica, boolean isAborted) {
    Dump dump = dumps.remove(replica);
    if (dump != null) {
      context.connections.close(dump.connection, isAborted);
    }
    return dump;
  }

  /**
   * Ends all dump threads after a log reset; replicas reconnect, and may then need purged
   * transactions.
   */
  void onRestart() {
    List.copyOf(dumps.keySet()).forEach(this::end);
  }

  /** Sends new transactions and expires old files. */
  void onCommitted() {
    dumps.forEach(this::send);
    expire();
  }

  /** Sends a heartbeat to each replica that has been idle for the heartbeat period. */
  void onHeartbeat() {
    isHeartbeatScheduled = false;
    dumps.forEach(
        (replica, dump) -> {
          if (context.localNanos() - dump.lastSentNanos >= heartbeatNanos()) {
            sendEvents(replica, dump, List.of(), List.of());
          }
        });
    scheduleHeartbeat();
  }

  /**
   * {@code caching_sha2_password} needs TLS or the server's public key for the first login after a
   * start, and neither for later ones (manual 6.4.1.2).
   */
  private Optional<SqlError> authenticate(NodeId replica, SourceChannel channel) {
    boolean isSecure = channel.getsPublicKey() || channel.usesTls();
    boolean isKnown = channel.user().equals(Account.REPL.label());
    if (channel.hasPassword() && !isSecure && !(isKnown && context.isPasswordCached)) {
      return Optional.of(SqlError.insecureConnection());
    }
    if (!isKnown || !channel.hasPassword()) {
      return Optional.of(SqlError.accessDenied(channel, replica.name()));
    }
    context.isPasswordCached = true;
    return Optional.empty();
  }

  /** A request by position is not checked against GTIDs, so it can miss purged transactions. */
  private Optional<SqlError> checkRequest(NodeId replica, DumpRequest request) {
    if (request.from() != null) {
      return state.log.checkPosition(request.from());
    }
    GtidSet replicaGtids = request.had();
    if (!replicaGtids.containsAll(state.log.purged())) {
      if (request.channel().autoPosition() && !context.settings.server().legacyProtocol()) {
        context.record(
            new ReplicaEvent.TransactionsMissing(
                context.self, replica, state.log.purged().minus(replicaGtids)));
      }
      return Optional.of(
          request.channel().autoPosition()
              ? SqlError.purged(replicaGtids, state.log.purged())
              : SqlError.fileGone());
    }
    if (!replicaGtids.containsAll(state.log.evicted())) {
      // An outdated request: its sender has since executed these, and ignores the response.
      return Optional.of(SqlError.purged(replicaGtids, state.log.evicted()));
    }
    String self = context.self.name();
    boolean ahead = replicaGtids.lastOf(self) > state.synced().lastOf(self);
    return ahead
        ? Optional.of(SqlError.moreThanSource(context.settings.server().legacyProtocol()))
        : Optional.empty();
  }

  private void send(NodeId replica, Dump dump) {
    List<LoggedTransaction> batch = new ArrayList<>();
    List<LogPosition> ends = new ArrayList<>();
    while (dump.nextIndex <= state.syncedIndex) {
      LoggedTransaction next = state.log.at(dump.nextIndex++);
      if (!dump.replicaGtids.contains(next.gtid())) {
        batch.add(next);
        ends.add(state.log.endOf(dump.nextIndex - 1));
      }
      if (batch.size() == MAX_BATCH_SIZE) {
        sendEvents(replica, dump, batch, ends);
        batch.clear();
        ends.clear();
      }
    }
    if (!batch.isEmpty()) {
      sendEvents(replica, dump, batch, ends);
    }
  }

  private void sendEvents(
      NodeId replica, Dump dump, List<LoggedTransaction> transactions, List<LogPosition> ends) {
    dump.lastSentNanos = context.localNanos();
    LogPosition readTo = state.log.startOf(dump.nextIndex);
    long ackIndex = dump.isSemiSync && semiSync.isEnabled() ? dump.nextIndex - 1 : 0;
    if (ackIndex > 0 && !transactions.isEmpty()) {
      context.counters.increment(ServerCounter.SEMI_SYNC_NET_WAITS);
    }
    context.send(
        replica,
        new BinlogEvents(dump.session, ++dump.messages, transactions, ends, readTo, ackIndex));
  }

  /** Deletes the files that are older than {@code binlog_expire_logs_seconds}. */
  void expire() {
    long retentionNanos = context.variable(ServerVariable.BINLOG_EXPIRE_LOGS_SECONDS);
    if (retentionNanos > 0) {
      purge(Integer.MAX_VALUE, retentionNanos);
    }
  }

  /** Deletes old files, except those that a connected replica still has to read. */
  void purge(int beforeFile, long minAgeNanos) {
    long needed = state.committedIndex + 1;
    for (Dump dump : dumps.values()) {
      needed = Math.min(needed, dump.nextIndex);
    }
    long beforeWallNanos = minAgeNanos == 0 ? Long.MAX_VALUE : context.wallNanos() - minAgeNanos;
    if (state.log.purge(beforeFile, beforeWallNanos, needed)) {
      context.record(new ReplicaEvent.LogPurged(context.self, state.log.purged()));
    }
  }

  private void scheduleHeartbeat() {
    if (!isHeartbeatScheduled && !dumps.isEmpty()) {
      isHeartbeatScheduled = true;
      context.setTimer(ReplicaTimer.Kind.HEARTBEAT, 0, heartbeatNanos());
    }
  }

  private long heartbeatNanos() {
    return context.settings.connection().heartbeatNanos();
  }
}

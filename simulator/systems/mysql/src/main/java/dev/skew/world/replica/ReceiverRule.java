package dev.skew.world.replica;

import dev.skew.kernel.SimTime;
import dev.skew.world.replica.ReplicaMessage.BinlogEvents;
import dev.skew.world.replica.ReplicaMessage.DumpStarted;
import dev.skew.world.replica.ReplicaStatus.IoState;
import dev.skew.world.topology.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The receiver, or I/O thread, which fetches the source's log into the relay log (manual 17.2.3,
 * 17.2.4). It reconnects when the connection breaks, a message is missing, or the source has been
 * silent for {@code replica_net_timeout}; error 1236 stops it. The first attempt is immediate. Each
 * lasts for at most that timeout, and the next follows {@code SOURCE_CONNECT_RETRY} after its
 * failure.
 *
 * <p>A new process has an empty relay log and resumes from its executed transactions ({@code
 * relay_log_recovery = ON}, manual 17.4.2).
 */
final class ReceiverRule {

  private static final int ETIMEDOUT = 110;
  private static final int ECONNREFUSED = 111;

  /** A connection that takes longer to fail was not refused; its packets were lost. */
  private static final long REFUSAL_NANOS = 900 * SimTime.MILLISECOND;

  private final ServerContext context;
  private final ServerState state;
  private final ApplierRule applier;

  private IoState io = IoState.NO;
  private SqlError lastError = SqlError.NONE;
  private long session;
  private long messages;
  private long lastHeardNanos;
  private long sinceNanos;
  private @Nullable NodeId lastConnected;

  /** Whether an attempt to connect has gone unanswered since the last connection. */
  private boolean isRetrying;

  private boolean isReconnecting;

  /** The setting when the thread started, which each connection requests. */
  private boolean wantsSemiSync;

  private boolean isSemiSync;
  private int failedAttempts;
  private long requestedNanos;
  private long errorWallNanos;

  /** Whether an attempt is in progress; it is not tracked under the legacy protocol. */
  private boolean isAttempting;

  ReceiverRule(ServerContext context, ServerState state, ApplierRule applier) {
    this.context = context;
    this.state = state;
    this.applier = applier;
  }

  IoState io() {
    return io;
  }

  SqlError lastError() {
    return lastError;
  }

  void clearError() {
    lastError = SqlError.NONE;
  }

  long errorWallNanos() {
    return errorWallNanos;
  }

  boolean isSemiSync() {
    return isSemiSync && io != IoState.NO;
  }

  /** The last error, or a failure to reach the source. */
  SqlError reportedError() {
    return io == IoState.CONNECTING && isRetrying && lastError.code() == 0
        ? SqlError.cannotConnect(state.source().orElseThrow().name())
        : lastError;
  }

  boolean hasConnected() {
    return lastConnected != null && lastConnected.equals(state.source().orElse(null));
  }

  ServerThread.@Nullable State threadState() {
    return switch (io) {
      case NO -> null;
      case CONNECTING ->
          isReconnecting ? ServerThread.State.RECONNECTING : ServerThread.State.CONNECTING;
      case YES -> ServerThread.State.RECEIVING;
    };
  }

  /** When the thread was started, on the monotonic clock. */
  long sinceNanos() {
    return sinceNanos;
  }

  /** {@code START REPLICA IO_THREAD}. */
  void start() {
    if (io == IoState.NO && state.source().isPresent()) {
      lastError = SqlError.NONE;
      isRetrying = false;
      isReconnecting = false;
      failedAttempts = 0;
      wantsSemiSync = context.variable(ServerVariable.RPL_SEMI_SYNC_REPLICA_ENABLED) == 1;
      isSemiSync = wantsSemiSync;
      sinceNanos = context.localNanos();
      if (state.channel.user().isEmpty()) {
        stopWith(SqlError.emptyUser());
      } else {
        connect();
      }
    }
  }

  /** {@code STOP REPLICA IO_THREAD}. */
  void stop() {
    if (io != IoState.NO) {
      context.send(state.source().orElse(null), new ReplicaMessage.DumpClosed(session));
      stopWith(SqlError.NONE);
    }
  }

  void onStarted(DumpStarted started) {
    if (io != IoState.CONNECTING || started.session() != session) {
      return;
    }
    io = IoState.YES;
    isSemiSync = started.isSemiSync();
    messages = 0;
    state.isChannelNew = false;
    failedAttempts = 0;
    lastError = SqlError.NONE;
    isRetrying = false;
    lastConnected = state.source().orElse(null);
    applier.readTo(started.position());
    applier.setClockDifference(
        Math.floorDiv(context.wallNanos(), SimTime.SECOND)
            - Math.floorDiv(started.wallNanos(), SimTime.SECOND));
    lastHeardNanos = context.localNanos();
    context.setTimer(
        ReplicaTimer.Kind.SILENCE, session, context.settings.connection().netTimeoutNanos());
    context.record(new ReplicaEvent.ThreadStarted(context.self, ReplicaThread.IO, lastConnected));
  }

  void onEvents(BinlogEvents events) {
    if (io != IoState.YES || events.session() != session) {
      return;
    }
    if (events.number() != ++messages) {
      onSourceLost(/* isSilent= */ false);
      return;
    }
    lastHeardNanos = context.localNanos();
    applier.onReceived(events.transactions(), events.ends(), events.readTo());
    if (events.ackIndex() > 0) {
      context.send(
          lastConnected,
          new ReplicaMessage.Acknowledged(session, events.ackIndex(), events.readTo()));
    }
  }

  void onRefused(ReplicaMessage.DumpRefused refused) {
    if (io != IoState.CONNECTING || refused.session() != session) {
      return;
    }
    if (!refused.error().isConnectError()) {
      stopWith(refused.error());
    } else if (isAttempting) {
      failAttempt(refused.error());
    } else {
      lastError = refused.error();
      errorWallNanos = context.wallNanos();
    }
  }

  void onUnreachable(NodeId peer) {
    if (io != IoState.CONNECTING || !isAttempting || !peer.equals(source())) {
      return;
    }
    if (context.localNanos() - requestedNanos < REFUSAL_NANOS) {
      failAttempt(SqlError.cannotConnect(peer.name(), ECONNREFUSED));
    } else {
      request();
    }
  }

  void onConnectTimeout(long number) {
    if (io == IoState.CONNECTING && number == session) {
      context.send(source(), new ReplicaMessage.DumpClosed(session));
      failAttempt(SqlError.cannotConnect(source().name(), ETIMEDOUT));
    }
  }

  private void failAttempt(SqlError cause) {
    isAttempting = false;
    lastError = cause.ofAttempt(isReconnecting, state.channel, source().name(), ++failedAttempts);
    errorWallNanos = context.wallNanos();
    context.record(new ReplicaEvent.ConnectFailed(context.self, source(), lastError));
    session = context.nextSession();
    context.setTimer(ReplicaTimer.Kind.RETRY, session, state.channel.retryNanos());
  }

  void onEnded(long number) {
    if (io == IoState.YES && number == session) {
      onSourceLost(/* isSilent= */ false);
    }
  }

  void onDisconnected(NodeId peer) {
    if (io == IoState.YES && state.source().filter(peer::equals).isPresent()) {
      // After a missed heartbeat, it is the idle connection that has timed out.
      onSourceLost(
          context.localNanos() - lastHeardNanos > context.settings.connection().heartbeatNanos());
    }
  }

  /** Starts the next attempt to connect. */
  void onRetry(long number) {
    if (io == IoState.CONNECTING && number == session) {
      isRetrying = true;
      connect();
    }
  }

  void onSilence(long number) {
    if (io != IoState.YES || number != session) {
      return;
    }
    long timeout = context.settings.connection().netTimeoutNanos();
    long silentNanos = context.localNanos() - lastHeardNanos;
    if (silentNanos >= timeout) {
      onSourceLost(/* isSilent= */ true);
    } else {
      context.setTimer(ReplicaTimer.Kind.SILENCE, session, timeout - silentNanos);
    }
  }

  private void onSourceLost(boolean isSilent) {
    context.record(new ReplicaEvent.SourceLost(context.self, source(), isSilent));
    isReconnecting = !context.settings.server().legacyProtocol();
    connect();
  }

  private void connect() {
    io = IoState.CONNECTING;
    session = context.nextSession();
    request();
    isAttempting = !context.settings.server().legacyProtocol();
    if (isAttempting) {
      long timeoutNanos = context.settings.connection().netTimeoutNanos();
      context.setTimer(ReplicaTimer.Kind.CONNECT_TIMEOUT, session, timeoutNanos);
    } else {
      context.setTimer(ReplicaTimer.Kind.RETRY, session, state.channel.retryNanos());
    }
  }

  private void request() {
    requestedNanos = context.localNanos();
    GtidSet known = applier.retrieved();
    if (!context.settings.server().legacyProtocol()) {
      known = known.union(state.executed);
    }
    LogPosition read = applier.readPosition();
    LogPosition from = state.position != null && read.file() > 0 ? read : state.position;
    context.send(
        source(),
        new ReplicaMessage.DumpRequest(session, known, state.channel, from, wantsSemiSync));
  }

  private NodeId source() {
    return state.source().orElseThrow();
  }

  private void stopWith(SqlError error) {
    io = IoState.NO;
    lastError = error;
    errorWallNanos = context.wallNanos();
    context.record(new ReplicaEvent.ThreadStopped(context.self, ReplicaThread.IO, error));
  }
}

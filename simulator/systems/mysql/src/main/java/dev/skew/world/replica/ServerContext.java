package dev.skew.world.replica;

import dev.skew.kernel.RandomSource;
import dev.skew.world.clock.NodeClock;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Outcome;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The state that all rules of a server share: identity, clock and pending effects. */
final class ServerContext {

  final NodeId self;
  final List<NodeId> members;
  final ReplicaSettings settings;
  final NodeClock clock;
  final RandomSource random;
  final Counters counters = new Counters();
  final Connections connections;

  /** When the process started, on the monotonic clock. */
  long startedNanos;

  /** {@code clone_valid_donor_list}. */
  String donors = "";

  /** Whether {@code caching_sha2_password} has seen the replication user's password. */
  boolean isPasswordCached;

  private final ServerState state;
  private final Map<ServerVariable, Long> variables = new EnumMap<>(ServerVariable.class);

  private List<ReplicaEffect> effects = new ArrayList<>();
  private long nowNanos;
  private long lastSession;

  /**
   * Creates the context of the first incarnation.
   *
   * @param members all servers, including this one
   */
  ServerContext(
      NodeId self,
      List<NodeId> members,
      ReplicaSettings settings,
      NodeClock clock,
      RandomSource random,
      ServerState state) {
    this(self, members, settings, clock, random, state, 0);
  }

  private ServerContext(
      NodeId self,
      List<NodeId> members,
      ReplicaSettings settings,
      NodeClock clock,
      RandomSource random,
      ServerState state,
      long lastSession) {
    this.self = self;
    this.members = List.copyOf(members);
    this.settings = settings;
    this.clock = clock;
    this.random = random;
    this.state = state;
    this.lastSession = lastSession;
    this.connections = new Connections(this, state);
    for (ServerVariable variable : ServerVariable.values()) {
      variables.put(variable, defaultOf(variable));
    }
  }

  /** The value without an option file; times are in nanoseconds. */
  long defaultOf(ServerVariable variable) {
    ReplicaSettings.Server server = settings.server();
    return switch (variable) {
      case MAX_CONNECTIONS -> server.maxConnections();
      case WAIT_TIMEOUT -> server.waitTimeoutNanos();
      case INNODB_LOCK_WAIT_TIMEOUT -> server.lockWaitTimeoutNanos();
      case LONG_QUERY_TIME -> server.longQueryNanos();
      case BINLOG_EXPIRE_LOGS_SECONDS -> settings.log().retentionNanos();
      case LOCK_WAIT_TIMEOUT -> MetadataRule.NO_TIMEOUT_NANOS;
      case RPL_SEMI_SYNC_SOURCE_TIMEOUT -> server.semiSyncTimeoutNanos();
      case READ_ONLY,
          SUPER_READ_ONLY,
          RPL_SEMI_SYNC_SOURCE_ENABLED,
          RPL_SEMI_SYNC_REPLICA_ENABLED ->
          0;
    };
  }

  ServerContext nextIncarnation() {
    return new ServerContext(self, members, settings, clock, random, state, lastSession);
  }

  ServerState state() {
    return state;
  }

  /** The current value; times are in nanoseconds. */
  long variable(ServerVariable variable) {
    return switch (variable) {
      case READ_ONLY -> state.readOnly ? 1 : 0;
      case SUPER_READ_ONLY -> state.isSuperReadOnly() ? 1 : 0;
      default -> Objects.requireNonNull(variables.get(variable));
    };
  }

  void setVariable(ServerVariable variable, long value) {
    variables.put(variable, value);
  }

  void begin(long now) {
    nowNanos = now;
  }

  List<ReplicaEffect> takeEffects() {
    if (effects.isEmpty()) {
      return List.of();
    }
    List<ReplicaEffect> taken = effects;
    effects = new ArrayList<>();
    return taken;
  }

  long wallNanos() {
    return clock.wallNanos(nowNanos);
  }

  long wallNanosAt(long virtualNanos) {
    return clock.wallNanos(virtualNanos);
  }

  long localNanos() {
    return clock.monotonicNanos(nowNanos);
  }

  /** A session id that is unique across this server's incarnations. */
  long nextSession() {
    return ++lastSession;
  }

  void send(@Nullable NodeId to, ReplicaMessage message) {
    if (to != null) {
      counters.add(ServerCounter.BYTES_SENT, message.weightedBytes());
      effects.add(new ReplicaEffect.Send(to, message));
    }
  }

  void respond(NodeId client, ClientResponse response) {
    long count = connections.finish(client, response.id());
    counters.add(ServerCounter.BYTES_SENT, count * response.sizeBytes());
    effects.add(new ReplicaEffect.Respond(client, response));
  }

  void reject(NodeId client, long request, SqlError error) {
    respond(client, new ClientResponse(request, Outcome.FAILED, List.of(), "", 0, error.line()));
  }

  void setTimer(ReplicaTimer.Kind kind, long number, long localNanos) {
    effects.add(new ReplicaEffect.SetTimer(new ReplicaTimer(kind, number), localNanos));
  }

  void record(ReplicaEvent event) {
    effects.add(new ReplicaEffect.Note(event));
  }

  void emit(ReplicaEffect effect) {
    effects.add(effect);
  }
}

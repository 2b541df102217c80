package dev.skew.system.mysql.cluster;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.StoreUse;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.scenario.WorkloadTarget;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.DataRecovery;
import dev.skew.rehearse.simulation.RecoveryCheck;
import dev.skew.rehearse.simulation.RecoveryProblem;
import dev.skew.system.mysql.server.MysqlSoftware;
import dev.skew.system.mysql.server.ReplicationObservation;
import dev.skew.system.mysql.server.ServerConfig;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.ReplicationFault;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.replica.GtidSet;
import dev.skew.world.replica.MysqlNode;
import dev.skew.world.replica.ReplicaStatus;
import dev.skew.world.replica.ServerVariable;
import dev.skew.world.replica.ServerView;
import dev.skew.world.replica.SqlError;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** MySQL has recovered when one server takes writes and all others replicate its data. */
final class MysqlRecoveryCheck implements RecoveryCheck, DataRecovery {

  private static final long LAG_SECONDS = 5;

  /** The replica's error that wraps error 1236 of its source. */
  private static final int SOURCE_FATAL_ERROR = 13114;

  /** The errors of a receiver whose own credentials make every retry fail. */
  private static final List<Integer> LOGIN_ERRORS = List.of(1045, 2061);

  private final ReplicationObservation servers;
  private final Cluster cluster;
  private final List<NodeId> clients;
  private final long configuredDelaySeconds;
  private final int size;
  private long unrecoverable;

  MysqlRecoveryCheck(ReplicationObservation servers, Cluster cluster) {
    this.servers = servers;
    this.cluster = cluster;
    List<NodeId> users = StoreUse.machines(ServerConfig.ROLE, cluster.scenario());
    boolean hasWorkload =
        cluster.scenario().workloads().stream()
            .anyMatch(
                each -> WorkloadTarget.named(each.targetName()).role().equals(ServerConfig.ROLE));
    this.clients =
        users.isEmpty() || hasWorkload
            ? Stream.concat(users.stream(), cluster.withRole(Topology.CLIENT).stream()).toList()
            : users;
    this.size = servers.initialMembers().size();
    this.configuredDelaySeconds =
        cluster.scenario().machinery().replication().throttle().toSeconds();
  }

  @Override
  public List<RecoveryProblem> problems(long atNanos) {
    trackPrimaryLoss(atNanos);
    List<RecoveryProblem> problems = new ArrayList<>();
    for (MysqlNode node : servers.liveNodes().toList()) {
      NodeId member = node.self();
      ServerView view = node.view(atNanos);
      if (view.isOutOfConnections()) {
        problems.add(RecoveryProblem.server(member, "refuses clients: too many connections"));
      }
      if (view.variable(ServerVariable.BINLOG_EXPIRE_LOGS_SECONDS) == 0
          && view.settings().log().retentionNanos() > 0) {
        problems.add(
            RecoveryProblem.server(member, "never purges its binary logs")
                .causedBy(FaultClass.DISK));
      }
      if (!view.metadataWaits().isEmpty()) {
        problems.add(
            RecoveryProblem.state(member.name() + " has statements that wait for a metadata lock"));
      }
      if (!member.equals(servers.primary())) {
        replicationError(node, atNanos)
            .ifPresent(text -> problems.add(replicaProblem(node, text, atNanos)));
      } else if (node.isReadOnly()) {
        problems.add(RecoveryProblem.measure("the primary, " + member.name() + ", is read-only"));
      } else if (view.settings().server().semiSync() && !view.semiSync().isSourceOn()) {
        problems.add(
            RecoveryProblem.state("semisynchronous replication is off on " + member.name()));
      }
    }
    return problems;
  }

  /** A replica that only waits for its source is healthy and needs no restart. */
  private RecoveryProblem replicaProblem(MysqlNode replica, String text, long atNanos) {
    NodeId node = replica.self();
    ReplicaStatus status = replica.status(atNanos);
    boolean isSourceDown =
        replica.source().filter(source -> servers.node(source) == null).isPresent();
    boolean isWaiting =
        (status.ioRunning() == ReplicaStatus.IoState.CONNECTING
                || (status.ioRunning() == ReplicaStatus.IoState.YES && isSourceDown))
            && status.sqlRunning()
            && !LOGIN_ERRORS.contains(status.lastIoError().code())
            && servers.initialMembers().contains(node) // a spare still needs its data
            && !servers.isDiverged(replica);
    return isWaiting
        ? RecoveryProblem.state(node.name() + " " + text)
        : RecoveryProblem.server(node, text);
  }

  private Optional<String> replicationError(MysqlNode replica, long atNanos) {
    ReplicaStatus status = replica.status(atNanos);
    if (servers.isDiverged(replica)) {
      return Optional.of("has diverged from the primary, " + servers.primary().name());
    }
    if (!replica.isReadOnly()) {
      return Optional.of("accepts writes, but the primary is " + servers.primary().name());
    }
    if (!((MysqlSoftware) cluster.software(replica.self())).restartsReadOnly()) {
      return Optional.of("would accept writes after a restart: read_only is not persisted");
    }
    if (!replica.isMember() || status.source() == null) {
      return Optional.of("has no replication source");
    }
    if (status.ioRunning() != ReplicaStatus.IoState.YES) {
      return Optional.of("does not replicate: " + reason(status.lastIoError(), "receiver"));
    }
    if (!status.sqlRunning()) {
      return Optional.of("does not replicate: " + reason(status.lastSqlError(), "applier"));
    }
    if (replica.delaySeconds() > configuredDelaySeconds) {
      return Optional.of("has SOURCE_DELAY set to " + replica.delaySeconds());
    }
    long lagSeconds = servers.lagNanos(replica, atNanos) / SimTime.SECOND;
    return lagSeconds > configuredDelaySeconds + LAG_SECONDS
        ? Optional.of("is %d s behind the primary".formatted(lagSeconds))
        : Optional.empty();
  }

  private static String reason(SqlError error, String thread) {
    if (error.code() == 0) {
      return "its " + thread + " thread is not running";
    }
    return "error " + (error.code() == SOURCE_FATAL_ERROR ? 1236 : error.code());
  }

  /**
   * Records, while the primary is lost, the transactions that even the most up-to-date replica
   * lacks.
   */
  private void trackPrimaryLoss(long atNanos) {
    NodeId primary = servers.primary();
    boolean isServing =
        servers.node(primary) != null
            && !Objects.requireNonNull(cluster.handle(primary)).isPaused()
            && clients.stream().anyMatch(client -> cluster.isLinked(client, primary));
    if (isServing) {
      return;
    }
    GtidSet committed = ((MysqlSoftware) cluster.software(primary)).node().executed();
    servers.replicas().stream()
        .map(replica -> Objects.requireNonNull(servers.node(replica)).status(atNanos).retrieved())
        .mapToLong(committed::countOutside)
        .min()
        .ifPresent(missing -> unrecoverable = missing);
  }

  /** A former server may stay down once a spare has taken its place. */
  @Override
  public boolean isInService(NodeId node) {
    if (servers.node(node) != null || node.equals(servers.primary())) {
      return true;
    }
    return !cluster.isOutside(node) && servers.liveNodes().count() < size;
  }

  @Override
  public boolean covers(Fault fault) {
    return fault instanceof ReplicationFault;
  }

  @Override
  public boolean isRunning(NodeId server) {
    return servers.node(server) != null;
  }

  @Override
  public Function<String, List<String>> recoverableFrom(NodeId server) {
    Map<String, String> rows = Objects.requireNonNull(servers.node(server)).rowsAfterRelayLog();
    return key -> Stream.ofNullable(rows.get(key)).toList();
  }

  @Override
  public long lostWrites() {
    return servers.transactionsLost();
  }

  @Override
  public long unrecoverableWrites() {
    return unrecoverable;
  }
}

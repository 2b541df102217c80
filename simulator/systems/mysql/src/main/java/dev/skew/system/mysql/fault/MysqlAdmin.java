package dev.skew.system.mysql.fault;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.mysql.server.ReplicationObservation;
import dev.skew.world.fault.ReplicationFault;
import dev.skew.world.replica.MysqlNode;
import dev.skew.world.replica.ReplicaOrder;
import dev.skew.world.replica.ReplicaStatus;
import dev.skew.world.topology.NodeId;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Validates operator actions on MySQL servers as MySQL Shell's AdminAPI does, with the error
 * messages of the Shell and the server.
 */
record MysqlAdmin(Cluster cluster, ReplicationObservation servers) {

  /** Connects to a server and checks it. */
  Optional<Reason> refusal(NodeId id, Function<MysqlNode, Optional<Reason>> check) {
    MysqlNode node = servers.node(id);
    return node == null ? cannotConnect(id.name()) : check.apply(node);
  }

  private static Optional<Reason> cannotConnect(String server) {
    return Optional.of(
        Reason.verbatim(
            "ERROR 2003 (HY000): Can't connect to MySQL server on '" + server + "' (111)"));
  }

  static Optional<Reason> requireReplica(MysqlNode node) {
    return ServerFaults.errorIf(
        node.source().isEmpty(),
        "ERROR 1200 (HY000): %s is not configured as replica; fix with CHANGE REPLICATION SOURCE TO"
            .formatted(node.self().name()));
  }

  Optional<Reason> refusePromotion(MysqlNode node, boolean isForced) {
    NodeId source = node.source().orElse(null);
    if (source == null) {
      return Optional.of(notReplicaReason(node));
    }
    if (node.isRebuilding()) {
      return Optional.of(MysqlReason.REPLICA_REBUILDING.with(node.self().name()));
    }
    if (isForced) {
      return refuseForcedPromotion(node);
    }
    if (!source.equals(servers.primary())) {
      return Optional.of(
          MysqlReason.INDIRECT_REPLICA.with(
              node.self().name(), source.name(), servers.primary().name()));
    }
    if (!isReachable(node.self(), source)) {
      return Optional.of(MysqlReason.SWITCHOVER_NEEDS_PRIMARY.with(source.name()));
    }
    Stream<NodeId> unreachable =
        servers.replicas().stream()
            .filter(each -> !each.equals(node.self()) && !isReachable(node.self(), each));
    return Stream.concat(servers.missing().stream(), unreachable)
        .map(each -> MysqlReason.SWITCHOVER_NEEDS_REPLICA.with(each.name()))
        .findFirst()
        .or(this::refuseIfNotReplicating);
  }

  private Reason notReplicaReason(MysqlNode node) {
    String name = node.self().name();
    NodeId primary = servers.primary();
    if (node.self().equals(primary)) {
      return MysqlReason.ALREADY_PRIMARY.with(name);
    }
    return node.isMember()
        ? MysqlReason.NO_SOURCE.with(name, primary.name())
        : MysqlReason.NOT_IN_REPLICASET.with(name);
  }

  /** The replica must apply what it has received, and the Shell does not start the applier. */
  private Optional<Reason> refuseForcedPromotion(MysqlNode node) {
    ReplicaStatus status = node.status(cluster.queue().nowNanos());
    if (status.sqlRunning()) {
      return Optional.empty();
    }
    String name = node.self().name();
    return Optional.of(
        Reason.verbatim(
            status.lastSqlError().code() == 0
                ? "Replication applier is OFF at instance " + name
                : "Replication applier error at " + name + ": " + status.lastSqlError().text()));
  }

  /** A switchover synchronizes all replicas, so each must be replicating. */
  private Optional<Reason> refuseIfNotReplicating() {
    return servers.replicas().stream()
        .flatMap(each -> refuseIfNotReplicating(each).stream())
        .findFirst();
  }

  private Optional<Reason> refuseIfNotReplicating(NodeId replica) {
    MysqlNode node = servers.node(replica);
    ReplicaStatus status = node == null ? null : node.status(cluster.queue().nowNanos());
    if (status == null
        || (status.ioRunning() == ReplicaStatus.IoState.YES && status.sqlRunning())) {
      return Optional.empty();
    }
    return Optional.of(
        MysqlReason.NOT_REPLICATING.with(
            replica.name(), status.ioRunning().label(), status.sqlRunning() ? "Yes" : "No"));
  }

  Optional<Reason> refuseFollowing(MysqlNode node, ReplicationFault.Follow follow) {
    MysqlNode sourceNode = named(follow.source()).map(servers::node).orElse(null);
    if (sourceNode == null) {
      return cannotConnect(follow.source());
    }
    if (sourceNode == node) {
      return Optional.of(MysqlReason.OWN_SOURCE.with());
    }
    long errant = node.executed().countOutside(sourceNode.executed());
    boolean isAhead = errant > 0 && sourceNode.source().isEmpty();
    Reason advice =
        node.source().isPresent()
            ? MysqlReason.ADVISE_REBUILD.with()
            : MysqlReason.ADVISE_CLONE.with();
    return isAhead && !follow.force()
        ? Optional.of(
            MysqlReason.ERRANT_ON_FOLLOW.with(node.self().name(), errant, follow.source(), advice))
        : Optional.empty();
  }

  Optional<Reason> refuseAdding(MysqlNode node, ReplicationFault.Recovery recovery) {
    String name = node.self().name();
    NodeId primary = servers.primary();
    MysqlNode source = servers.node(primary);
    if (node.source().isPresent() || node.self().equals(primary)) {
      return Optional.of(MysqlReason.ALREADY_IN_REPLICASET.with(name));
    }
    if (source == null || !isReachable(node.self(), primary)) {
      return Optional.of(MysqlReason.PRIMARY_UNAVAILABLE.with(primary.name()));
    }
    if (recovery == ReplicationFault.Recovery.CLONE) {
      return Optional.empty();
    }
    long errant = node.executed().countOutside(source.executed());
    if (errant > 0) {
      return Optional.of(MysqlReason.ERRANT_ON_ADD.with(name, errant, primary.name()));
    }
    return recovery == ReplicationFault.Recovery.AUTO || canCatchUpFromLog(node, source)
        ? Optional.empty()
        : Optional.of(MysqlReason.TRANSACTIONS_PURGED.with(name, primary.name()));
  }

  /** Whether the source's log still has everything that the server lacks. */
  private static boolean canCatchUpFromLog(MysqlNode node, MysqlNode source) {
    return node.executed().containsAll(source.purged());
  }

  /** Chooses the recovery method as MySQL Shell does: a clone if the log is incomplete. */
  ReplicaOrder join(NodeId id, ReplicationFault.Recovery recovery) {
    NodeId primary = servers.primary();
    MysqlNode source = Objects.requireNonNull(servers.node(primary));
    MysqlNode node = Objects.requireNonNull(servers.node(id));
    boolean usesClone =
        recovery == ReplicationFault.Recovery.CLONE
            || (recovery == ReplicationFault.Recovery.AUTO && !canCatchUpFromLog(node, source));
    return new ReplicaOrder.Join(primary, usesClone);
  }

  NodeId member(String name) {
    return named(name).orElseThrow();
  }

  private boolean isReachable(NodeId from, NodeId to) {
    return servers.node(to) != null && cluster.isLinked(from, to);
  }

  private Optional<NodeId> named(String name) {
    return servers.members().stream().filter(each -> each.name().equals(name)).findFirst();
  }
}

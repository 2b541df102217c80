package dev.skew.rehearse.simulation;

import dev.skew.kernel.Reason;
import dev.skew.world.fault.ReplicaTargets;
import dev.skew.world.fault.ReplicationFault;
import dev.skew.world.network.Channel;
import dev.skew.world.node.NodeActor;
import dev.skew.world.replica.MysqlNode;
import dev.skew.world.replica.ReplicaOrder;
import dev.skew.world.replica.ReplicaStatus;
import dev.skew.world.replica.ReplicaThread;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What operators do to MySQL servers, with a tool that looks before it acts, as MySQL Shell's
 * AdminAPI does; its refusals are in the words of the Shell and of the server.
 */
final class ReplicationPort implements ReplicaTargets {

  private final Cluster cluster;
  private final ReplicationObservation servers;

  private ReplicationPort(Cluster cluster, ReplicationObservation servers) {
    this.cluster = cluster;
    this.servers = servers;
  }

  static ReplicaTargets of(Cluster cluster) {
    ReplicationObservation servers = cluster.replication();
    return servers == null ? ReplicaTargets.NONE : new ReplicationPort(cluster, servers);
  }

  @Override
  public List<NodeId> replicas() {
    return servers.replicas();
  }

  @Override
  public Optional<Reason> refusal(ReplicationFault fault, NodeId id) {
    MysqlNode node = servers.node(id);
    if (node == null) {
      return Optional.of(
          Reason.verbatim(
              "ERROR 2003 (HY000): Can't connect to MySQL server on '" + id.name() + "' (111)"));
    }
    if (fault instanceof ReplicationFault.Promote promote) {
      return refusePromotion(node, promote.force());
    }
    if (fault instanceof ReplicationFault.Follow follow) {
      return refuseFollowing(node, follow);
    }
    if (fault instanceof ReplicationFault.AddReplica add) {
      return refuseAdding(node, add.recovery());
    }
    if (fault instanceof ReplicationFault.ReadOnly || node.source().isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        Reason.verbatim(
            "ERROR 1200 (HY000): "
                + id.name()
                + " is not configured as replica; fix with CHANGE REPLICATION SOURCE TO"));
  }

  private Optional<Reason> refusePromotion(MysqlNode node, boolean isForced) {
    NodeId source = node.source().orElse(null);
    if (source == null) {
      return Optional.of(whyNoReplica(node));
    }
    if (node.isRebuilding()) {
      return Optional.of(OperatorReply.REPLICA_REBUILDING.with(node.self().name()));
    }
    if (isForced) {
      return refuseForcing(node);
    }
    if (!source.equals(servers.primary())) {
      return Optional.of(
          OperatorReply.INDIRECT_REPLICA.with(
              node.self().name(), source.name(), servers.primary().name()));
    }
    if (!isReachable(node.self(), source)) {
      return Optional.of(OperatorReply.SWITCHOVER_NEEDS_PRIMARY.with(source.name()));
    }
    Stream<NodeId> cutOff =
        servers.replicas().stream()
            .filter(each -> !each.equals(node.self()) && !isReachable(node.self(), each));
    return Stream.concat(servers.missing().stream(), cutOff)
        .map(each -> OperatorReply.SWITCHOVER_NEEDS_REPLICA.with(each.name()))
        .findFirst()
        .or(this::standstill);
  }

  private Reason whyNoReplica(MysqlNode node) {
    String name = node.self().name();
    NodeId primary = servers.primary();
    if (node.self().equals(primary)) {
      return OperatorReply.ALREADY_PRIMARY.with(name);
    }
    return node.isMember()
        ? OperatorReply.NO_SOURCE.with(name, primary.name())
        : OperatorReply.NOT_IN_REPLICASET.with(name);
  }

  /** It must execute what it has received, and the Shell starts no applier. */
  private Optional<Reason> refuseForcing(MysqlNode node) {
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

  /** A switchover synchronizes all replicas, so that each of them has to replicate. */
  private Optional<Reason> standstill() {
    return servers.replicas().stream().flatMap(each -> standstill(each).stream()).findFirst();
  }

  private Optional<Reason> standstill(NodeId replica) {
    MysqlNode node = servers.node(replica);
    ReplicaStatus status = node == null ? null : node.status(cluster.queue().nowNanos());
    if (status == null
        || (status.ioRunning() == ReplicaStatus.IoState.YES && status.sqlRunning())) {
      return Optional.empty();
    }
    return Optional.of(
        OperatorReply.NOT_REPLICATING.with(
            replica.name(), status.ioRunning().label(), status.sqlRunning() ? "Yes" : "No"));
  }

  private Optional<Reason> refuseFollowing(MysqlNode node, ReplicationFault.Follow follow) {
    NodeId source = named(follow.source());
    MysqlNode of = source == null ? null : servers.node(source);
    if (of == null) {
      return Optional.of(
          Reason.verbatim(
              "ERROR 2003 (HY000): Can't connect to MySQL server on '"
                  + follow.source()
                  + "' (111)"));
    }
    if (of == node) {
      return Optional.of(OperatorReply.OWN_SOURCE.with());
    }
    long errant = node.executed().countOutside(of.executed());
    boolean isAhead = errant > 0 && of.source().isEmpty();
    Reason copy =
        node.source().isPresent()
            ? OperatorReply.ADVISE_REBUILD.with()
            : OperatorReply.ADVISE_CLONE.with();
    return isAhead && !follow.force()
        ? Optional.of(
            OperatorReply.ERRANT_ON_FOLLOW.with(node.self().name(), errant, follow.source(), copy))
        : Optional.empty();
  }

  private Optional<Reason> refuseAdding(MysqlNode node, ReplicationFault.Recovery recovery) {
    String name = node.self().name();
    NodeId primary = servers.primary();
    MysqlNode source = servers.node(primary);
    if (node.source().isPresent() || node.self().equals(primary)) {
      return Optional.of(OperatorReply.ALREADY_IN_REPLICASET.with(name));
    }
    if (source == null || !isReachable(node.self(), primary)) {
      return Optional.of(OperatorReply.PRIMARY_UNAVAILABLE.with(primary.name()));
    }
    if (recovery == ReplicationFault.Recovery.CLONE) {
      return Optional.empty();
    }
    long errant = node.executed().countOutside(source.executed());
    if (errant > 0) {
      return Optional.of(OperatorReply.ERRANT_ON_ADD.with(name, errant, primary.name()));
    }
    return recovery == ReplicationFault.Recovery.AUTO || hasAllThat(node, source)
        ? Optional.empty()
        : Optional.of(OperatorReply.TRANSACTIONS_PURGED.with(name, primary.name()));
  }

  /** Whether the source's log still has everything that the server lacks. */
  private static boolean hasAllThat(MysqlNode node, MysqlNode source) {
    return node.executed().containsAll(source.purged());
  }

  /** As MySQL Shell chooses: a copy where the log would not do. */
  private void add(NodeId id, ReplicationFault.Recovery recovery) {
    NodeId primary = servers.primary();
    MysqlNode source = servers.node(primary);
    MysqlNode node = servers.node(id);
    if (source == null || node == null) {
      return;
    }
    boolean copied =
        recovery == ReplicationFault.Recovery.CLONE
            || (recovery == ReplicationFault.Recovery.AUTO && !hasAllThat(node, source));
    order(id, new ReplicaOrder.Join(primary, copied));
  }

  private boolean isReachable(NodeId from, NodeId to) {
    return servers.node(to) != null
        && cluster.network().canReach(from, to)
        && cluster.network().canReach(to, from);
  }

  @Override
  public void throttle(NodeId node, @Nullable Duration latency) {
    order(
        node,
        latency == null
            ? new ReplicaOrder.UsualDelay()
            : new ReplicaOrder.Delay(latency.toNanos()));
  }

  @Override
  public void carryOut(ReplicationFault fault, NodeId node) {
    if (fault instanceof ReplicationFault.Stop stop) {
      for (ReplicaThread thread : threads(stop.threads())) {
        order(node, new ReplicaOrder.Stop(thread));
      }
    } else if (fault instanceof ReplicationFault.Start start) {
      for (ReplicaThread thread : threads(start.threads())) {
        order(node, new ReplicaOrder.Start(thread));
      }
    } else if (fault instanceof ReplicationFault.Promote promote) {
      order(node, new ReplicaOrder.Promote(promote.force()));
    } else if (fault instanceof ReplicationFault.Follow follow) {
      NodeId source = named(follow.source());
      if (source != null) {
        order(node, new ReplicaOrder.Follow(source));
      }
    } else if (fault instanceof ReplicationFault.ReadOnly readOnly) {
      order(node, new ReplicaOrder.ReadOnly(readOnly.on()));
    } else if (fault instanceof ReplicationFault.Rebuild) {
      order(node, new ReplicaOrder.Rebuild());
    } else if (fault instanceof ReplicationFault.AddReplica add) {
      add(node, add.recovery());
    } else if (fault instanceof ReplicationFault.RemoveReplica) {
      order(node, new ReplicaOrder.Leave());
    }
  }

  private static List<ReplicaThread> threads(ReplicationFault.Threads threads) {
    return switch (threads) {
      case IO -> List.of(ReplicaThread.IO);
      case SQL -> List.of(ReplicaThread.SQL);
      case BOTH -> List.of(ReplicaThread.IO, ReplicaThread.SQL);
    };
  }

  private @Nullable NodeId named(String name) {
    for (NodeId member : servers.members()) {
      if (member.name().equals(name)) {
        return member;
      }
    }
    return null;
  }

  /** Typed on the server itself: no network is between the operator and it. */
  private void order(NodeId node, ReplicaOrder order) {
    cluster.machine(node).tell(new NodeActor.Deliver(node, Channel.CLIENT_REQUEST, order));
  }
}

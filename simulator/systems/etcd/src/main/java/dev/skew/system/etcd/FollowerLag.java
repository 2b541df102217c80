package dev.skew.system.etcd;

import dev.skew.rehearse.meter.Replicas;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The age of the oldest committed entry that each follower has not applied. */
final class FollowerLag implements Replicas {

  private final Cluster cluster;
  private final ConsensusGroup group;
  private final CommitTimes commits = new CommitTimes();

  FollowerLag(Cluster cluster, ConsensusGroup group) {
    this.cluster = cluster;
    this.group = group;
    cluster.observe(group.members(), this::onStepped);
  }

  private void onStepped(NodeId member) {
    EtcdServer server = group.server(member);
    if (server != null && server.state().isLeader() && !group.isSuperseded(member)) {
      commits.onCommitted(server.state().commit(), cluster.queue().nowNanos());
    }
  }

  @Override
  public List<Lag> lags(long atNanos) {
    List<NodeId> running = running();
    Optional<NodeId> leader = group.leader();
    if (leader.isPresent()) {
      // A restored snapshot or a repaired split can leave the cluster with a shorter log.
      commits.truncateAfter(running.stream().mapToLong(group::lastIndex).max().orElse(0));
    }
    return running.stream()
        .filter(member -> !leader.equals(Optional.of(member)))
        .map(member -> new Lag(lagNanos(member, atNanos), 0))
        .toList();
  }

  private long lagNanos(NodeId member, long atNanos) {
    long applied = Objects.requireNonNull(group.server(member)).appliedIndex();
    return applied >= commits.highest() ? 0 : atNanos - commits.nanosOf(applied + 1);
  }

  /** After a split, each side has its own leader and its own entries at the same indexes. */
  @Override
  public boolean haveDiverged(long atNanos) {
    return running().stream().filter(group::isLeader).count() > 1;
  }

  private List<NodeId> running() {
    return group.members().stream()
        .filter(member -> group.isCurrent(member) && !cluster.isOutside(member))
        .toList();
  }

  @Override
  public long estimatedBytes() {
    return commits.estimatedBytes();
  }
}

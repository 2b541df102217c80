package dev.skew.system.etcd;

import dev.skew.kernel.Trace;
import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.network.NetworkEvent;
import dev.skew.world.node.MachineChanged;
import dev.skew.world.topology.NodeId;
import java.util.Arrays;
import java.util.List;

/**
 * Tracks which members have two-way connectivity to a majority of the group, including themselves.
 * Only partitions and dead processes break connectivity; slow or lossy links do not.
 */
final class QuorumReachability implements TraceListener {

  private static final long NEVER = -1;

  private final Cluster cluster;
  private final List<NodeId> group;
  private final long[] minoritySinceNanos;
  private final long[] majoritySinceNanos;

  QuorumReachability(Cluster cluster, List<NodeId> group) {
    this.cluster = cluster;
    this.group = group;
    this.minoritySinceNanos = new long[cluster.members().size()];
    this.majoritySinceNanos = new long[cluster.members().size()];
    Arrays.fill(minoritySinceNanos, NEVER);
  }

  void listenTo(Trace trace) {
    trace.listen(
        this,
        List.of(
            NetworkEvent.PartitionStarted.class,
            NetworkEvent.PartitionHealed.class,
            MachineChanged.class));
  }

  /** Whether a node has been in a minority continuously since {@code sinceNanos}. */
  boolean wasInMinoritySince(NodeId node, long sinceNanos) {
    long since = minoritySinceNanos[node.index()];
    return since != NEVER && since <= sinceNanos;
  }

  /** Whether a node has been in a majority continuously since {@code sinceNanos}. */
  boolean wasInMajoritySince(NodeId node, long sinceNanos) {
    return minoritySinceNanos[node.index()] == NEVER
        && majoritySinceNanos[node.index()] <= sinceNanos;
  }

  @Override
  public void onTraceEvent(long atNanos, TraceEvent event) {
    group.forEach(node -> update(atNanos, node));
  }

  private void update(long atNanos, NodeId node) {
    boolean majority = countReachable(node) > group.size() / 2;
    boolean wasMajority = minoritySinceNanos[node.index()] == NEVER;
    if (majority && !wasMajority) {
      minoritySinceNanos[node.index()] = NEVER;
      majoritySinceNanos[node.index()] = atNanos;
    } else if (!majority && wasMajority) {
      minoritySinceNanos[node.index()] = atNanos;
    }
  }

  private int countReachable(NodeId node) {
    int count = 0;
    for (NodeId other : group) {
      boolean isLinked = other.equals(node) || cluster.isLinked(node, other);
      if (isLinked && cluster.isUp(other)) {
        count++;
      }
    }
    return count;
  }
}

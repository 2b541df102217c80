package dev.skew.world.workload;

import dev.skew.world.topology.NodeId;

/** How a client chooses the node for a request. */
public sealed interface TargetPolicy {

  /** The presumed leader; round-robin while the client knows of none. */
  record Leader() implements TargetPolicy {}

  /** Round-robin over all nodes, the default of etcd's and Cassandra's clients. */
  record RoundRobin() implements TargetPolicy {}

  /** Always the same node. */
  record Fixed(NodeId node) implements TargetPolicy {}

  /** Round-robin over the nodes of the nearest region. */
  record NearestRegion() implements TargetPolicy {}

  /**
   * Writes go to the presumed leader and reads follow another policy, as with a proxy in front of a
   * primary and its replicas.
   */
  record SplitReads(TargetPolicy reads) implements TargetPolicy {}
}

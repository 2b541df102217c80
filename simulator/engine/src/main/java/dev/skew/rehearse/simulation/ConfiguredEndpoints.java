package dev.skew.rehearse.simulation;

import dev.skew.rehearse.scenario.Topology;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Endpoints;
import java.util.List;
import java.util.Optional;

/** The endpoints that a client is configured with, and that its balancer may choose. */
public final class ConfiguredEndpoints implements Endpoints {

  private final Cluster cluster;
  private final List<NodeId> known;
  private final List<NodeId> near;

  public ConfiguredEndpoints(Cluster cluster, List<NodeId> known, Topology.Node client) {
    List<NodeId> inRegion =
        cluster.scenario().topology().nodes().stream()
            .filter(node -> known.contains(node.id()) && node.region().equals(client.region()))
            .map(Topology.Node::id)
            .toList();
    this.cluster = cluster;
    this.known = List.copyOf(known);
    this.near = inRegion.isEmpty() ? this.known : inRegion;
  }

  @Override
  public List<NodeId> all() {
    return cluster.balanced(known);
  }

  @Override
  public Optional<NodeId> leader() {
    return Optional.empty();
  }

  @Override
  public List<NodeId> nearest() {
    return cluster.balanced(near);
  }
}

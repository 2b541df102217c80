package dev.skew.system.service;

import dev.skew.rehearse.scenario.Workload;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.service.ServiceGraph;
import dev.skew.world.service.ServiceNode;
import dev.skew.world.topology.NodeId;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An external, global view of the state of all services. */
final class ServiceObservation {

  private final ServiceGraph graph;
  private final Cluster cluster;
  private final BitSet entries = new BitSet(); // by node index; queried for every operation

  /**
   * @param graph the graph as configured, without later changes
   */
  ServiceObservation(ServiceGraph graph, Cluster cluster) {
    this.graph = graph;
    this.cluster = cluster;
    graph.instancesOf(graph.entry()).forEach(node -> entries.set(node.index()));
    for (Workload workload : cluster.scenario().workloads()) {
      entryPoints(workload).forEach(node -> entries.set(node.index()));
    }
  }

  /** The instances that a workload calls. */
  List<NodeId> entryPoints(Workload workload) {
    return graph.instancesOf(Objects.requireNonNullElse(workload.entry(), graph.entry()));
  }

  ServiceGraph graph() {
    return graph;
  }

  /** An instance's state, or null while it is down. */
  @Nullable ServiceNode node(NodeId node) {
    return cluster.process(node) instanceof ServiceServer server ? server.node() : null;
  }

  /** Whether this node receives user requests. */
  boolean isEntry(NodeId node) {
    return entries.get(node.index());
  }

  /** The longest request queue of any instance. */
  int longestQueue() {
    int longest = 0;
    for (List<NodeId> instances : graph.instances().values()) {
      for (NodeId instance : instances) {
        ServiceNode node = node(instance);
        longest = node == null ? longest : Math.max(longest, node.queueLength());
      }
    }
    return longest;
  }
}

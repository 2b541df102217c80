package dev.skew.system.store;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.quorum.StoreNode;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Endpoints;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A driver's view of the store's members. Like a Cassandra driver, it learns of topology changes
 * over a control connection to the first reachable live member (STATUS_CHANGE events, native
 * protocol v4 section 4.2.6), and avoids the nodes that this member reports as quarantined.
 */
record StoreEndpoints(NodeId client, Endpoints configured, Cluster cluster, StoreObservation store)
    implements Endpoints {

  @Override
  public List<NodeId> all() {
    return admitted(configured.all());
  }

  @Override
  public Optional<NodeId> leader() {
    return configured.leader();
  }

  @Override
  public List<NodeId> nearest() {
    List<NodeId> near = configured.nearest();
    List<NodeId> quarantined = quarantined();
    return near.stream().allMatch(quarantined::contains) ? all() : admitted(near);
  }

  private List<NodeId> admitted(List<NodeId> nodes) {
    List<NodeId> quarantined = quarantined();
    List<NodeId> drained = store.drained();
    if (quarantined.isEmpty() && drained.isEmpty()) {
      return nodes;
    }
    List<NodeId> available = new ArrayList<>(nodes);
    available.removeAll(quarantined);
    available.removeAll(drained);
    return available.isEmpty() ? nodes : available;
  }

  /**
   * The quarantined nodes according to the first reachable member that is not quarantined itself.
   */
  private List<NodeId> quarantined() {
    for (NodeId member : store.members()) {
      StoreNode node = cluster.isLinked(client, member) ? store.node(member) : null;
      if (node != null && !node.quarantined().contains(member)) {
        return node.quarantined();
      }
    }
    return List.of();
  }
}

package dev.skew.system.store;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.quorum.StoreNode;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Endpoints;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A driver's view of the store's members. Like a Cassandra driver, it learns of topology changes
 * over a control connection to the first reachable live member (STATUS_CHANGE events, native
 * protocol v4 section 4.2.6), and avoids the nodes that this member reports as quarantined or, with
 * {@code clientFailover}, as down.
 */
record StoreEndpoints(
    NodeId client, Endpoints configured, Cluster cluster, StoreObservation store, boolean failsOver)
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
    return avoided().containsAll(near) ? all() : admitted(near);
  }

  private List<NodeId> admitted(List<NodeId> nodes) {
    List<NodeId> avoided = avoided();
    List<NodeId> drained = store.drained();
    if (avoided.isEmpty() && drained.isEmpty()) {
      return nodes;
    }
    List<NodeId> available = new ArrayList<>(nodes);
    available.removeAll(avoided);
    available.removeAll(drained);
    return available.isEmpty() ? nodes : available;
  }

  /** The nodes to avoid according to the first reachable member that is not quarantined itself. */
  private List<NodeId> avoided() {
    for (NodeId member : store.members()) {
      StoreNode node = cluster.isLinked(client, member) ? store.node(member) : null;
      if (node != null && !node.quarantined().contains(member)) {
        return failsOver ? withDown(node) : node.quarantined();
      }
    }
    return List.of();
  }

  /** A driver ignores the report that a node is down while it is connected to that node. */
  private List<NodeId> withDown(StoreNode reporter) {
    Stream<NodeId> down =
        reporter.suspects().stream()
            .filter(each -> !cluster.isUp(each) || !cluster.isLinked(client, each));
    return Stream.concat(reporter.quarantined().stream(), down).toList();
  }
}

package dev.skew.system.store;

import static dev.skew.system.store.NodetoolChanges.failure;
import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.monitor.KubeNode;
import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.fault.QuarantineAct;
import dev.skew.world.quorum.KeyspaceSettings;
import dev.skew.world.quorum.StoreNode;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;

/** The nodetool commands that take a node out of the ring, or put it back. */
record RingChanges(NodetoolChanges changes) {

  private NodetoolSession session() {
    return changes.session();
  }

  Turn decommission() throws OptionException {
    boolean isForced = session().args().has("-f");
    if (!session().deployment().isLikeCassandra()) {
      return quarantine(new QuarantineAct(/* isLift= */ false, isForced));
    }
    int nodes = session().members().size();
    for (KeyspaceSettings keyspace : session().settings().keyspaces()) {
      int copies = keyspace.replication().copies();
      if (nodes <= copies && !isForced) {
        throw session()
            .args()
            .error(
                ("Unsupported operation: Not enough live nodes to maintain replication factor in keyspace %s (RF = %d, N = %d)."
                        + " Perform a forceful decommission to ignore.")
                    .formatted(keyspace.name(), copies, nodes));
      }
    }
    return removeFromRing(session().id());
  }

  Turn join() throws OptionException {
    if (!session().deployment().store().isQuarantined(session().id())) {
      throw session().args().error("This node has already joined the ring.");
    }
    return quarantine(new QuarantineAct(/* isLift= */ true, /* isForced= */ false));
  }

  private Turn quarantine(QuarantineAct action) {
    return Acts.of(chaos(action).on(session().id()), "", "nodetool: ");
  }

  Turn remove(String hostId) {
    if (hostId.matches("status|force")) {
      return Turn.print("RemovalStatus: No token removals in process.");
    }
    NodeId node =
        session().members().stream()
            .filter(each -> NodetoolSession.hostId(each).equals(hostId))
            .findFirst()
            .orElse(null);
    if (node == null) {
      return failure("Host ID not found.");
    }
    if (node.equals(session().id())) {
      return failure("Cannot remove self");
    }
    return session().node().suspects().contains(node)
        ? removeFromRing(node)
        : failure(
            "Node /%s:7000 is alive and owns this ID. Use decommission command to remove it from the ring"
                .formatted(KubeNode.address(node)));
  }

  private Turn removeFromRing(NodeId node) {
    StoreObservation store = session().deployment().store();
    return changes.change(
        node,
        new StorageAction.Remove(),
        () -> store.liveNodes().anyMatch(each -> each.status().isRepairing()),
        this::removalResult);
  }

  /** A node that is down gets no rows, and one that is up can lose its source. */
  private Turn removalResult() {
    StoreObservation store = session().deployment().store();
    List<StoreNode> nodes = new ArrayList<>();
    for (NodeId member : session().members()) {
      if (session().node().suspects().contains(member)) {
        return incomplete(member.name() + " is down", " when it is back");
      }
      StoreNode node = store.node(member);
      if (node == null) {
        return incomplete(member.name() + " did not confirm the removal", " when it is back");
      }
      nodes.add(node);
    }
    return nodes.stream()
        .flatMap(node -> node.streamError().stream())
        .findFirst()
        .map(cause -> incomplete(cause.text(), ""))
        .orElseGet(NodetoolChanges::noOutput);
  }

  private static Turn incomplete(String cause, String when) {
    return Turn.fail(
        0, "nodetool: %s, so replicas may lack rows; run nodetool repair%s".formatted(cause, when));
  }
}

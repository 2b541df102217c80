package dev.skew.system.store;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.fault.QuarantineAct;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.quorum.StoreOrder;
import dev.skew.world.topology.NodeId;

/** {@code chaos store remove}, which {@code nodetool removenode} records. */
final class NodeRemoval {
  static final FaultType<StorageAction.Remove> TYPE =
      FaultType.of(StoreSystem.ROLE, "remove", StorageAction.Remove.class)
          .on(Flag.node("node", "NODE", "store node", "node to remove"))
          .atOnce()
          .makeRecord("remove a node for good, and copy its ranges to the next nodes on the ring")
          .select((fault, selector, choices) -> choices.ofRole(StoreSystem.ROLE, selector))
          .refuse(StoreFaults::refuseVote)
          .apply(NodeRemoval::remove)
          .answered();

  private NodeRemoval() {}

  /** A quarantine makes peers and drivers ignore the node. */
  private static void remove(ActiveFault<?> active) {
    if (active.get(StoreDeployment.class).store().isQuarantined(active.nodes().get(0))) {
      reassign(active);
      return;
    }
    StoreFaults.vote(
        active,
        new QuarantineAct(/* isLift= */ false, /* isForced= */ true),
        (isDone, text) -> {
          if (isDone) {
            reassign(active);
          } else {
            active.answer(/* done= */ false, text);
          }
        });
  }

  /** The new replicas stream their rows as in Cassandra, or else get them through a repair. */
  private static void reassign(ActiveFault<?> active) {
    StoreDeployment store = active.get(StoreDeployment.class);
    NodeId node = active.nodes().get(0);
    store.plan().ring().remove(node);
    store.onReplicaGone();
    StoreOrder copy =
        store.isLikeCassandra() ? new StoreOrder.Rebuild() : new StoreOrder.Repair("", false);
    store.members().stream()
        .filter(each -> !store.plan().ring().isRemoved(each))
        .forEach(each -> active.get(Cluster.class).deliverLocally(each, copy));
    active.answer(/* done= */ true, StoreReason.REMOVED.with(node));
  }
}

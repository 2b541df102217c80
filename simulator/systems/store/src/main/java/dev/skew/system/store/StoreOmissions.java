package dev.skew.system.store;

import dev.skew.rehearse.meter.Units;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Omission;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.quorum.KeyspaceSettings;
import dev.skew.world.quorum.RepairEvent;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Notices the steps that an operator leaves out while replacing the volume of a store node. */
final class StoreOmissions {

  /** A node has repaired the ranges of a keyspace that it holds, or only its primary range. */
  private record Repair(NodeId node, String keyspace, boolean isPrimaryOnly) {}

  /** The command that erased a lying node, and the repairs since then. */
  private record Erasure(String entry, long atNanos, Set<Repair> repairs) {}

  private final StoreDeployment store;
  private final Cluster cluster;
  private final List<Omission> hasty = new ArrayList<>();
  private final Map<NodeId, Erasure> erasedLiars = new TreeMap<>();
  private final Set<NodeId> repairingPrimaryRange = new HashSet<>(); // never iterated

  StoreOmissions(StoreDeployment store, Cluster cluster) {
    this.store = store;
    this.cluster = cluster;
    cluster.trace().on(FaultEvent.Injected.class, this::onCommand);
    cluster
        .trace()
        .on(
            RepairEvent.Completed.class,
            (atNanos, done) -> onRepaired(done.node(), done.keyspace()));
    cluster.trace().on(RepairEvent.Streamed.class, (atNanos, ended) -> onStreamed(ended));
  }

  private void onCommand(long atNanos, FaultEvent.Injected event) {
    if (!(event.command().fault() instanceof StorageAction action)) {
      return;
    }
    if (action instanceof StorageAction.Repair repair) {
      event.nodes().forEach(repairingPrimaryRange::remove);
      repairingPrimaryRange.addAll(repair.isPrimaryOnly() ? event.nodes() : List.of());
    }
    if (action.erasesData()) {
      event.nodes().forEach(node -> onErased(node, event.entry(), atNanos));
    }
  }

  private void onErased(NodeId node, String entry, long atNanos) {
    if (store.rollouts().isRunning()) {
      hasty.add(duringRollout(node, entry, atNanos));
    }
    if (isLying(node) || erasedLiars.containsKey(node)) {
      erasedLiars.put(node, new Erasure(entry, atNanos, new HashSet<>()));
    }
  }

  /** A node that streams its ranges from its peers has all of its rows again. */
  private void onStreamed(RepairEvent.Streamed ended) {
    if (ended.error().isEmpty()) {
      record(new Repair(ended.node(), ended.keyspace(), /* isPrimaryOnly= */ false));
    }
  }

  private void onRepaired(NodeId node, String keyspace) {
    record(new Repair(node, keyspace, repairingPrimaryRange.contains(node)));
  }

  /** A deleted volume is replaced only at the next start, and a repair before that is of no use. */
  private void record(Repair repair) {
    erasedLiars.forEach(
        (node, erasure) -> {
          if (!isLying(node)) {
            erasure.repairs().add(repair);
          }
        });
  }

  List<Omission> all() {
    List<Omission> all = new ArrayList<>(hasty);
    erasedLiars.forEach(
        (node, erasure) -> {
          boolean isRepaired =
              store.store().keyspaces().stream().allMatch(each -> covers(erasure, node, each));
          if (!isRepaired && !isLying(node) && !store.plan().ring().isRemoved(node)) {
            all.add(withoutRepair(node, erasure));
          }
        });
    return all;
  }

  /** Whether the repairs have compared every range of a keyspace that a node holds. */
  private boolean covers(Erasure erasure, NodeId node, KeyspaceSettings keyspace) {
    List<Repair> repairs =
        erasure.repairs().stream().filter(each -> each.keyspace().equals(keyspace.name())).toList();
    boolean isOnAllNodes = keyspace.replication().copies() >= store.members().size();
    return repairs.stream()
            .anyMatch(each -> !each.isPrimaryOnly() && (isOnAllNodes || each.node().equals(node)))
        || repairs.stream().map(Repair::node).toList().containsAll(store.members());
  }

  private boolean isLying(NodeId node) {
    return cluster.injections().stream()
        .anyMatch(
            each -> each.command().fault() instanceof NodeFault.Lie && each.nodes().contains(node));
  }

  private static Omission duringRollout(NodeId node, String entry, long atNanos) {
    return new Omission(
        Omission.Kind.WAIT_FOR_ROLLOUT,
        entry,
        atNanos,
        ("The volume of %s was erased at %s, while a rollout was restarting nodes. With two nodes"
                + " down, a row has no quorum. Let a rollout end first:")
            .formatted(node.name(), Units.stopwatch(atNanos)),
        "kubectl rollout status statefulset/" + StoreSystem.ROLE);
  }

  private static Omission withoutRepair(NodeId node, Erasure erasure) {
    return new Omission(
        Omission.Kind.DATA_REPAIR,
        erasure.entry(),
        erasure.atNanos(),
        ("%s had lied and was erased at %s, but no full repair followed. Only a repair shows that"
                + " every row has all of its copies again:")
            .formatted(node.name(), Units.stopwatch(erasure.atNanos())),
        "nodetool -h %s repair".formatted(node.name()));
  }
}

package dev.skew.system.store;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.fault.Refusal;
import dev.skew.world.fault.RunbookAct;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.quorum.KeyspaceSettings;
import dev.skew.world.quorum.MergePolicy;
import dev.skew.world.quorum.StoreOrder;
import dev.skew.world.quorum.Versioning;
import dev.skew.world.topology.NodeId;
import java.util.Arrays;
import java.util.Optional;

/** Executes {@code chaos store merge}. */
final class SiblingMerge {

  private SiblingMerge() {}

  static void apply(ActiveFault<RunbookAct.Merge> active) {
    RunbookAct.Merge merge = active.fault();
    StoreObservation store = active.get(StoreDeployment.class).store();
    StoreOrder.Keep keep =
        writer(store, merge.keep())
            .map(StoreOrder.Keep::versionOf)
            .orElseGet(() -> StoreOrder.Keep.by(policy(merge.keep()).orElseThrow()));
    StoreOrder order = new StoreOrder.Merge(merge.keyspace(), merge.key(), keep);
    store.members().forEach(node -> active.get(Cluster.class).deliverLocally(node, order));
  }

  static Optional<Reason> refusal(ActiveFault<RunbookAct.Merge> active) {
    RunbookAct.Merge merge = active.fault();
    StoreObservation store =
        active.targets().find(StoreDeployment.class).map(StoreDeployment::store).orElse(null);
    if (store == null) {
      return Optional.of(Refusal.NO_NODES_OF_ROLE.with(StoreSystem.ROLE));
    }
    if (policy(merge.keep()).isEmpty() && writer(store, merge.keep()).isEmpty()) {
      return Optional.of(StoreReason.UNKNOWN_MERGE_POLICY.with(merge.keep()));
    }
    for (KeyspaceSettings keyspace : store.keyspaces()) {
      if (keyspace.name().equals(merge.keyspace())
          && keyspace.versioning() != Versioning.VECTOR_CLOCK) {
        return Optional.of(
            StoreReason.KEYSPACE_WITHOUT_SIBLINGS.with(
                keyspace.name(), keyspace.versioning().label()));
      }
    }
    boolean isOpen =
        StoreMeters.openConflicts(store)
            .anyMatch(
                conflict ->
                    (merge.key().isEmpty() || merge.key().equals(conflict.entity()))
                        && (merge.keyspace().isEmpty()
                            || merge.keyspace().equals(store.keyspaceOf(conflict.entity()))));
    String scope = merge.key().isEmpty() ? merge.keyspace() : merge.key();
    return isOpen
        ? Optional.empty()
        : Optional.of(
            scope.isEmpty()
                ? StoreReason.NO_CONFLICTS.with()
                : StoreReason.NO_MATCHING_CONFLICT.with(scope));
  }

  private static Optional<MergePolicy> policy(String keep) {
    return Arrays.stream(MergePolicy.values())
        .filter(policy -> policy != MergePolicy.MANUAL && policy.label().equals(keep))
        .findFirst();
  }

  private static Optional<NodeId> writer(StoreObservation store, String keep) {
    return store.members().stream().filter(node -> node.name().equals(keep)).findFirst();
  }
}

package dev.skew.system.store;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.StoreSettings;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.Refusal;
import dev.skew.world.fault.RunbookAct;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.quorum.MergePolicy;
import dev.skew.world.quorum.StoreOrder;
import dev.skew.world.topology.NodeId;
import java.util.Arrays;
import java.util.List;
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

  /** Why a scenario can never have siblings to merge in this way. */
  static Optional<Reason> lack(RunbookAct.Merge merge, FaultScope scope) {
    List<String> nodes =
        scope.withRole(StoreSystem.ROLE).stream().map(each -> each.id().name()).toList();
    if (nodes.isEmpty()) {
      return Optional.of(Refusal.NO_NODES_OF_ROLE.with(StoreSystem.ROLE));
    }
    if (policy(merge.keep()).isEmpty() && !nodes.contains(merge.keep())) {
      return Optional.of(StoreReason.UNKNOWN_MERGE_POLICY.with(merge.keep()));
    }
    return scope.find(StoreSettings.class).stream()
        .flatMap(store -> store.keyspaces().stream())
        .filter(
            each ->
                each.name().equals(merge.keyspace())
                    && each.versioning() != StoreSettings.Versioning.VECTOR_CLOCK)
        .findFirst()
        .map(
            each ->
                StoreReason.KEYSPACE_WITHOUT_SIBLINGS.with(each.name(), each.versioning().label()));
  }

  static Optional<Reason> refusal(ActiveFault<RunbookAct.Merge> active) {
    RunbookAct.Merge merge = active.fault();
    Optional<Reason> lack = lack(merge, Names.of(active.get(Cluster.class).scenario()));
    if (lack.isPresent()) {
      return lack;
    }
    StoreObservation store = active.get(StoreDeployment.class).store();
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

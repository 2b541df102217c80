package dev.skew.system.store;

import dev.skew.rehearse.meter.Replicas;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.kv.Outcome;
import dev.skew.world.node.MachineChanged;
import dev.skew.world.quorum.Row;
import dev.skew.world.quorum.StoreEvent;
import dev.skew.world.quorum.StoreNode;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.HistoryObserver;
import dev.skew.world.workload.Invocation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The age of the oldest write that each node of the quorum store lacks. The replicas of a key are
 * compared when a write to it completes. All keys are compared only after a fault or a restart,
 * which can remove rows.
 */
final class ReplicaLag implements Replicas, HistoryObserver {

  private final StoreObservation store;
  private final StorePlan plan;
  private final Map<NodeId, MissingRows> missing = new HashMap<>(); // only summed
  private boolean isComparisonDue;

  ReplicaLag(Cluster cluster, String target, StoreObservation store, StorePlan plan) {
    this.store = store;
    this.plan = plan;
    cluster.history(target).observe(this);
    cluster
        .trace()
        .listen(
            (atNanos, event) -> isComparisonDue = true,
            List.of(
                FaultEvent.Injected.class,
                FaultEvent.Cleared.class,
                StoreEvent.QuarantineDecided.class));
    cluster
        .trace()
        .on(
            MachineChanged.class,
            (atNanos, event) -> isComparisonDue |= store.members().contains(event.node()));
  }

  @Override
  public void onCompleted(Invocation invocation, Completion completion) {
    if (invocation.operation().isWrite() && completion.outcome() != Outcome.FAILED) {
      for (String key : invocation.operation().keys()) {
        compare(key, completion.atNanos(), /* isOfUnknownAge= */ false);
      }
    }
  }

  /** Notes the replicas that lack a part of what the running replicas of a key have together. */
  private void compare(String key, long atNanos, boolean isOfUnknownAge) {
    List<NodeId> owners = plan.owners(key);
    Row merged = null;
    for (NodeId owner : owners) {
      Row row = rowOf(owner, key);
      if (row != null) {
        merged = merged == null || merged.hash() == row.hash() ? row : merged.merge(row);
      }
    }

    for (NodeId owner : owners) {
      if (merged != null && lacks(owner, key, merged)) {
        missingOn(owner).add(key, merged, atNanos, isOfUnknownAge);
      }
    }
  }

  @Override
  public List<Lag> lags(long atNanos) {
    if (isComparisonDue) {
      isComparisonDue = false;
      StoreMeters.divergentKeys(store).forEach(key -> compare(key, atNanos, true));
    }

    List<Lag> lags = new ArrayList<>();
    for (NodeId member : store.members()) {
      if (store.node(member) != null) {
        MissingRows rows = missingOn(member);
        rows.removeUntil((key, row) -> isStillMissing(member, key, row));
        lags.add(new Lag(rows.ageNanos(atNanos), 0));
      }
    }
    return lags;
  }

  /** A row that no replica has any longer, such as a purged tombstone, will never arrive. */
  private boolean isStillMissing(NodeId member, String key, Row row) {
    if (!lacks(member, key, row)) {
      return false;
    }
    List<NodeId> running = store.owners(key);
    return running.contains(member) && (running.size() == 1 || StoreMeters.isDivergent(store, key));
  }

  @Override
  public boolean haveDiverged(long atNanos) {
    return store.members().stream()
        .anyMatch(member -> store.node(member) != null && missingOn(member).isOldestOfUnknownAge());
  }

  private boolean lacks(NodeId owner, String key, Row row) {
    Row own = rowOf(owner, key);
    return own == null || (own.hash() != row.hash() && own.merge(row).hash() != own.hash());
  }

  private @Nullable Row rowOf(NodeId owner, String key) {
    StoreNode node = store.node(owner);
    return node == null ? null : node.row(key).orElse(null);
  }

  private MissingRows missingOn(NodeId member) {
    return missing.computeIfAbsent(member, any -> new MissingRows());
  }

  @Override
  public long estimatedBytes() {
    return missing.values().stream().mapToLong(MissingRows::estimatedBytes).sum();
  }
}

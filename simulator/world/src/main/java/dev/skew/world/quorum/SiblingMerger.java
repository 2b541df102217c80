package dev.skew.world.quorum;

import dev.skew.kernel.Reason;
import dev.skew.kernel.SimTime;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.Operation;
import dev.skew.world.quorum.MergePolicy.Merged;
import dev.skew.world.quorum.SiblingRow.Version;
import dev.skew.world.quorum.StoreCounters.Counter;
import dev.skew.world.quorum.StoreEvent.ConflictMerged.By;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Merges siblings without a client: every second by the keyspace's policy, and on an operator's
 * command.
 *
 * <p>Like a client that has read all siblings (Dynamo section 4.4), it writes the merged value with
 * the row's context. Only the first live replica merges. Merges on both sides of a partition create
 * two new siblings, which are merged later.
 */
final class SiblingMerger {

  private static final long INTERVAL_NANOS = SimTime.SECOND;

  private final StoreContext context;
  private final Replica replica;
  private final WriteCoordinator writes;
  private final Set<String> queued = new HashSet<>(); // never iterated

  SiblingMerger(StoreContext context, Replica replica, WriteCoordinator writes) {
    this.context = context;
    this.replica = replica;
    this.writes = writes;
  }

  /** Sets the timer only if some keyspace has a merge policy. */
  void start() {
    boolean isNeeded =
        context.settings.keyspaces().stream()
            .anyMatch(keyspace -> keyspace.merging().isAutomatic());
    if (isNeeded) {
      context.setTimer(Timers.MERGE, INTERVAL_NANOS);
    }
  }

  void onTimer() {
    start();
    for (RowTable.Entry entry : replica.ownedConflicts()) {
      KeyspaceSettings.Merging merging = context.keyspace(entry.keyspace).merging();
      if (merging.isAutomatic() && entry.row instanceof SiblingRow row) {
        mergeByPolicy(entry.key, row, merging);
      }
    }
  }

  private void mergeByPolicy(String key, SiblingRow row, KeyspaceSettings.Merging merging) {
    Optional<Merged> merged = merging.policy().merge(row.versions(), merging.limit());
    if (merged.isEmpty()) {
      queue(key, row);
    } else if (writes.isWritable(key)) {
      write(key, row, merged.get(), By.POLICY);
    }
  }

  /** Reports, once, a conflict that needs a manual merge. */
  private void queue(String key, SiblingRow row) {
    String ticket = ticket(key, row);
    if (queued.add(ticket)) {
      context.counters.increment(Counter.CONFLICTS_QUEUED);
      context.record(new StoreEvent.ConflictQueued(context.self, key, ticket, row.versionCount()));
    }
  }

  /**
   * A conflict id derived from the first version, so that it is the same on all replicas and stable
   * as siblings are added.
   */
  static String ticket(String key, SiblingRow row) {
    Version first = row.versions().get(0);
    long dot = Hashing.combine(first.actor(), first.counter());
    return "%08x".formatted((int) Hashing.combine(Hashing.of(key), dot));
  }

  /** Applies an operator's merge command to the conflicts that this node owns. */
  void onOrder(StoreOrder.Merge order) {
    for (RowTable.Entry entry : replica.ownedConflicts()) {
      boolean isSelected =
          (order.key().isEmpty() || order.key().equals(entry.key))
              && (order.keyspace().isEmpty()
                  || order.keyspace().equals(context.keyspace(entry.keyspace).name()));
      if (isSelected && entry.row instanceof SiblingRow row) {
        mergeManually(entry.key, row, order.keep());
      }
    }
  }

  private void mergeManually(String key, SiblingRow row, StoreOrder.Keep keep) {
    Optional<Merged> merged = resolve(row.versions(), keep);
    if (merged.isEmpty()) {
      reject(key, StoreError.AMBIGUOUS_MERGE.with(keep));
    } else if (!writes.isWritable(key)) {
      reject(key, StoreError.MERGE_UNAVAILABLE.with());
    } else {
      write(key, row, merged.get(), By.OPERATOR);
    }
  }

  private static Optional<Merged> resolve(Collection<Version> versions, StoreOrder.Keep keep) {
    NodeId writer = keep.writer();
    if (writer == null) {
      return keep.policy().merge(versions, Integer.MAX_VALUE);
    }
    List<Version> own = new ArrayList<>(versions);
    own.removeIf(version -> ActorIds.nodeIndexOf(version.actor()) != writer.index());
    return own.isEmpty()
        ? Optional.empty()
        : MergePolicy.HIGHEST_WRITER.merge(own, Integer.MAX_VALUE);
  }

  private void reject(String key, Reason reason) {
    context.record(new StoreEvent.MergeRefused(context.self, key, reason));
  }

  private void write(String key, SiblingRow row, Merged merged, By by) {
    String seen = CausalContext.withClock("", key, row.context());
    ClientRequest request =
        new ClientRequest(0, new Operation.Put(key, merged.value()), seen, merged.bytes());
    Mutation mutation = new Mutation(key, merged.value(), merged.bytes(), seen);
    queued.remove(ticket(key, row));
    replica.setMergeSource(by);
    writes.onRequest(Requester.internal(context.self, request), mutation);
    replica.setMergeSource(By.WRITER);
  }
}

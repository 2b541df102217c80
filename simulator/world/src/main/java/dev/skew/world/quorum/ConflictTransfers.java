package dev.skew.world.quorum;

import dev.skew.world.quorum.StoreCounters.Counter;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Counts the open conflicts that enter or leave a node's backlog because their owner changes.
 *
 * <p>Each node decides by its own suspicions which keys it owns. Both sides of a partition can
 * therefore own a conflict, and the one that takes it over has not counted it as new.
 */
final class ConflictTransfers {

  private final StoreContext context;
  private final FailureDetector liveness;
  private final RowTable table;
  private final Predicate<String> isOwned;
  private final Set<String> backlog = new HashSet<>(); // never iterated

  /** Negative until the conflicts that the previous process has left on disk are counted. */
  private long countedEpoch = -1;

  ConflictTransfers(
      StoreContext context, FailureDetector liveness, RowTable table, Predicate<String> isOwned) {
    this.context = context;
    this.liveness = liveness;
    this.table = table;
    this.isOwned = isOwned;
  }

  /** Counts the changes of owner since the last call. It must precede each change of a row. */
  void update() {
    if (countedEpoch == liveness.epoch()) {
      return;
    }
    countedEpoch = liveness.epoch();
    for (RowTable.Entry entry : table.conflicted()) {
      if (isOwned.test(entry.key)) {
        context.counters.add(Counter.CONFLICTS_TAKEN_OVER, backlog.add(entry.key) ? 1 : 0);
      } else if (backlog.remove(entry.key)) {
        context.counters.increment(Counter.CONFLICTS_HANDED_OVER);
      }
    }
  }

  void onOpened(String key) {
    backlog.add(key);
  }

  void onResolved(String key) {
    backlog.remove(key);
  }
}

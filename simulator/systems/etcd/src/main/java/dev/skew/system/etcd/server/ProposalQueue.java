package dev.skew.system.etcd.server;

import static dev.skew.kernel.Checks.check;

import dev.skew.world.raft.RaftInput;
import java.util.ArrayDeque;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Proposals that wait for a leader, because etcd's Raft loop does not read its proposal channel
 * without one. Local proposals wait as long as their client, and forwarded ones indefinitely, so a
 * write that failed for its client can commit after a partition heals.
 */
final class ProposalQueue {

  /** {@code maxPendingProposals} of rafthttp's peer; more forwarded proposals are dropped. */
  private static final int MAX_FORWARDED = 4096;

  private static final long FORWARDED = -1;
  private static final int MIN_SWEEP_SIZE = 64;

  private record QueuedProposal(long id, RaftInput input) {}

  private final ArrayDeque<QueuedProposal> queue = new ArrayDeque<>();
  private int forwarded;
  private int sweepAtSize = MIN_SWEEP_SIZE;

  void addLocal(long id, RaftInput input) {
    queue.addLast(new QueuedProposal(id, input));
  }

  /** Drops the local proposals that {@link #poll} would skip, each time the queue has doubled. */
  void dropAbandoned(LongPredicate isWanted) {
    if (queue.size() >= sweepAtSize) {
      queue.removeIf(entry -> entry.id() != FORWARDED && !isWanted.test(entry.id()));
      sweepAtSize = Math.max(MIN_SWEEP_SIZE, 2 * queue.size());
    }
  }

  void addForwarded(RaftInput input) {
    if (forwarded < MAX_FORWARDED) {
      forwarded++;
      queue.addLast(new QueuedProposal(FORWARDED, input));
    }
  }

  /**
   * The next proposal that is still wanted, or null.
   *
   * @param isWanted whether a local request still waits for its answer
   */
  @Nullable RaftInput poll(LongPredicate isWanted) {
    while (!queue.isEmpty()) {
      QueuedProposal next = queue.removeFirst();
      if (next.id() == FORWARDED) {
        forwarded--;
        check(
            forwarded >= 0 && forwarded <= queue.size(),
            "%d of %d queued proposals are forwarded",
            forwarded,
            queue.size());
        return next.input();
      }
      if (isWanted.test(next.id())) {
        return next.input();
      }
    }
    return null;
  }

  /** Whether a local proposal still waits here. */
  boolean contains(long id) {
    for (QueuedProposal entry : queue) {
      if (entry.id() == id) {
        return true;
      }
    }
    return false;
  }

  /** How many local proposals are still wanted. */
  int countLocal(LongPredicate isWanted) {
    int count = 0;
    for (QueuedProposal entry : queue) {
      count += entry.id() != FORWARDED && isWanted.test(entry.id()) ? 1 : 0;
    }
    return count;
  }

  int size() {
    return queue.size();
  }
}

package dev.skew.system.etcd.server;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.SimTime;
import dev.skew.world.node.NodeContext;
import dev.skew.world.raft.Configuration;
import dev.skew.world.raft.Entry;
import dev.skew.world.raft.EntryList;
import dev.skew.world.raft.MembershipChange;
import dev.skew.world.raft.RaftState;
import dev.skew.world.raft.Snapshot;
import java.util.ArrayDeque;

/** Applies committed entries in order. They queue up while the backend is locked. */
final class Applier {

  /** etcd's {@code warnApplyDuration}. */
  private static final long SLOW_APPLY_NANOS = 100 * SimTime.MILLISECOND;

  private final EtcdServer server;
  private final NodeContext context;
  private final StateMachine machine;
  private final EtcdRequests requests;
  private final DoubleVoteDetector doubleVotes;
  private final ArrayDeque<Entry> queued = new ArrayDeque<>();
  private long queuedSinceNanos;
  private long logBytes;

  Applier(
      EtcdServer server,
      NodeContext context,
      StateMachine machine,
      EtcdRequests requests,
      DoubleVoteDetector doubleVotes) {
    this.server = server;
    this.context = context;
    this.machine = machine;
    this.requests = requests;
    this.doubleVotes = doubleVotes;
  }

  void apply(EntryList committed) {
    if (committed.isEmpty()) {
      return;
    }
    if (server.backend().isLocked()) {
      if (queued.isEmpty()) {
        queuedSinceNanos = context.nowNanos();
      }
      committed.forEach(queued::addLast);
      return;
    }
    for (int i = 0; i < committed.size(); i++) {
      apply(committed.get(i));
    }
    requests.serveReads();
  }

  /**
   * Applies the queued entries if the backend is unlocked; only the first counts as a slow apply.
   */
  void resume() {
    if (server.backend().isLocked()) {
      return;
    }
    long tookNanos = context.nowNanos() - queuedSinceNanos;
    if (!queued.isEmpty() && tookNanos > SLOW_APPLY_NANOS) {
      server.backend().counters().slowApplies++;
      server.log(ServerEvent.Kind.SLOW_APPLY, tookNanos);
    }
    while (!queued.isEmpty()) {
      apply(queued.removeFirst());
    }
    requests.serveReads();
  }

  private void apply(Entry entry) {
    long commit = server.state().commit();
    check(entry.index() <= commit, "entry %d is applied with commit at %d", entry.index(), commit);
    long versions = machine.store().versions();
    KvStore.Applied result = machine.apply(entry, server.monotonicNanos());
    logBytes += entry.sizeBytes();
    if (entry.payload() instanceof EtcdCommand command) {
      if (command instanceof EtcdCommand.Kv kv && kv.count() > 1) {
        // A follower gets the entry and its commit index, and the leader both responses of each.
        int followers = server.state().isLeader() ? server.counters().peers().size() : 1;
        context.countMessages(2 * followers * (kv.count() - 1));
      }
      server.backend().onApplied(entry.index(), command, result, versions);
      requests.onApplied(command, result);
    } else if (entry.payload() instanceof MembershipChange change) {
      server.admin().onMembershipApplied(change);
      doubleVotes.onApplied(change);
    }
  }

  void restore(Snapshot snapshot) {
    long applied = machine.index();
    check(
        snapshot.index() > applied,
        "snapshot %d replaces applied index %d",
        snapshot.index(),
        applied);
    queued.clear();
    logBytes = 0;
    machine.restore(snapshot);
    server.backend().onSnapshotReceived(snapshot);
    requests.serveReads();
  }

  /** The latest state for a follower, which can be ahead of Raft's applied index. */
  Snapshot currentSnapshot() {
    RaftState state = server.state();
    if (server.options().raftOnly()) {
      return state.snapshotOf(server.image());
    }
    Configuration members = state.configuration();
    long first = Math.max(state.applied() + 1, state.log().firstIndex());
    for (Entry entry : state.log().slice(first, machine.index())) {
      if (entry.payload() instanceof MembershipChange change) {
        members = members.with(change);
      }
    }
    return new Snapshot(machine.index(), machine.term(), members, server.image());
  }

  /** The size of the applied entries that the Raft log keeps in memory. */
  long logBytes() {
    return logBytes;
  }

  void onLogTruncated(long entriesBefore, long entriesAfter) {
    logBytes = logBytes / Math.max(1, entriesBefore) * entriesAfter;
  }

  long estimatedBytes() {
    return queued.size() * 8L;
  }
}

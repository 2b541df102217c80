package dev.skew.world.raft;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The mutable state during one step, with the effects so far. The step returns the draft as the
 * next state, which is never modified again.
 */
final class Draft extends RaftState {

  private static final long NOTHING_APPENDED = Long.MAX_VALUE;

  private boolean ownsPeers;
  private long firstAppended = NOTHING_APPENDED;
  private @Nullable Snapshot restored;
  private @Nullable String panic;
  private List<RaftEffect> effects = List.of();

  Draft(RaftSettings settings, NodeId self, RaftLog log) {
    super(settings, self, log);
  }

  Draft(RaftState state) {
    super(state);
  }

  void emit(RaftEffect effect) {
    insert(effects.size(), effect);
  }

  void send(NodeId to, RaftMessage message) {
    emit(new RaftEffect.Send(to, message));
  }

  private void insert(int index, RaftEffect effect) {
    if (effects.isEmpty()) { // allocated lazily, since many steps have no effects
      effects = new ArrayList<>(4);
    }
    effects.add(index, effect);
  }

  /** Makes the step end in a panic. */
  void panic(String reason) {
    panic = reason;
  }

  /**
   * Draws uniformly from [0, bound). The seed is part of the state, so a step is a pure function.
   */
  int draw(int bound) {
    RandomSource random = new Seed(randomSeed).random();
    int drawn = random.nextInt(bound);
    randomSeed = random.nextLong();
    return drawn;
  }

  /** The position of a member in {@link #peers}, or a negative number for a non-member. */
  int peer(NodeId member) {
    return RaftState.find(peers, member);
  }

  @SuppressWarnings("ReferenceEquality") // identity means that nothing changed
  void setPeer(int peer, Progress progress) {
    if (peers[peer] == progress) {
      return;
    }
    progress.checkCanFollow(peers[peer]);
    if (!ownsPeers) {
      peers = peers.clone();
      ownsPeers = true;
    }
    peers[peer] = progress;
  }

  void setPeers(Progress[] newPeers) {
    peers = newPeers;
    ownsPeers = true;
  }

  void append(Payload payload) {
    long index = log.lastIndex() + 1;
    log = log.append(new Entry(term, index, payload));
    firstAppended = Math.min(firstAppended, index);
  }

  void replaceFrom(long index, EntryList entries) {
    log = log.replaceFrom(index, entries);
    firstAppended = Math.min(firstAppended, index);
  }

  void restore(Snapshot snapshot) {
    log = log.restoredFrom(snapshot);
    commit = snapshot.index();
    restored = snapshot;
    firstAppended = NOTHING_APPENDED;
  }

  /** Raises the commit index, and panics if it is beyond the log. */
  void commitTo(long index) {
    if (index <= commit) {
      return;
    }
    if (index > log.lastIndex()) {
      panic("commit index " + index + " is beyond the last index " + log.lastIndex());
      return;
    }
    commit = index;
  }

  /** Finishes the step that started from {@code old}. */
  RaftStep finish(RaftState old) {
    if (panic != null) {
      return new RaftStep(old, List.of(new RaftEffect.Panic(panic)));
    }
    if (commit < old.commit || term < old.term) { // avoids boxing on the normal path
      check(commit >= old.commit, "commit index fell from %d to %d", old.commit, commit);
      check(term >= old.term, "term fell from %d to %d", old.term, term);
    }
    emitLeaderChange(old);
    addRequiredEffects(old);
    return new RaftStep(this, effects);
  }

  private void emitLeaderChange(RaftState old) {
    NodeId current = leader;
    NodeId previous = old.leader;
    if (!Objects.equals(current, previous)) {
      emit(new RaftNotice.LeaderChanged(previous, current, term));
    }
  }

  private void addRequiredEffects(RaftState old) {
    Snapshot snapshot = restored;
    if (snapshot != null) {
      insert(0, new RaftEffect.RestoreSnapshot(snapshot));
    }
    addPersist(old);
    long committedBefore = snapshot == null ? old.commit : snapshot.index();
    if (commit > committedBefore) {
      emit(new RaftEffect.Commit(log.slice(committedBefore + 1, commit)));
    }
  }

  private void addPersist(RaftState old) {
    UnsafeOptions unsafe = settings.unsafe();
    boolean appended = firstAppended != NOTHING_APPENDED;
    boolean voted = term != old.term || !Objects.equals(vote, old.vote);
    boolean needsSync = appended || restored != null || (voted && !unsafe.volatileVotes());
    if (!needsSync && commit == old.commit) {
      return;
    }
    EntryList entries = appended ? log.slice(firstAppended, log.lastIndex()) : EntryList.EMPTY;
    HardState hardState =
        unsafe.volatileVotes()
            ? new HardState(log.lastTerm(), null, commit)
            : new HardState(term, vote, commit);
    insert(0, new RaftEffect.Persist(hardState, entries, needsSync && !unsafe.skipFsync()));
  }
}

package dev.skew.world.raft;

import dev.skew.kernel.RandomSource;
import dev.skew.world.topology.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The immutable state of one member, from which {@link RaftCore} computes the next. Status pages,
 * exporters and checkers read its accessors.
 */
public abstract sealed class RaftState permits Draft {

  final RaftSettings settings;
  final NodeId self;
  long term;
  @Nullable NodeId vote;
  RaftLog log;
  long commit;
  long applied;
  Role role;
  @Nullable NodeId leader;
  int electionElapsed;
  int heartbeatElapsed;
  int electionTimeout;
  long randomSeed;
  long ticks;
  Configuration configuration;
  Progress[] peers; // in the order of NodeId, self included
  Votes votes;
  @Nullable NodeId transferTarget;
  long pendingChange;
  long snapshotDue;
  List<PendingRead> reads;
  List<PendingRead> postponedReads;

  /** Creates a follower from a log; the caller initializes the remaining fields. */
  RaftState(RaftSettings settings, NodeId self, RaftLog log) {
    this.settings = settings;
    this.self = self;
    this.log = log;
    this.role = Role.FOLLOWER;
    this.configuration = log.snapshot().configuration();
    this.peers = MembershipRule.initialProgress(configuration, log.lastIndex() + 1);
    this.votes = Votes.NONE;
    this.reads = List.of();
    this.postponedReads = List.of();
  }

  RaftState(RaftState state) {
    this.settings = state.settings;
    this.self = state.self;
    this.term = state.term;
    this.vote = state.vote;
    this.log = state.log;
    this.commit = state.commit;
    this.applied = state.applied;
    this.role = state.role;
    this.leader = state.leader;
    this.electionElapsed = state.electionElapsed;
    this.heartbeatElapsed = state.heartbeatElapsed;
    this.electionTimeout = state.electionTimeout;
    this.randomSeed = state.randomSeed;
    this.ticks = state.ticks;
    this.configuration = state.configuration;
    this.peers = state.peers;
    this.votes = state.votes;
    this.transferTarget = state.transferTarget;
    this.pendingChange = state.pendingChange;
    this.snapshotDue = state.snapshotDue;
    this.reads = state.reads;
    this.postponedReads = state.postponedReads;
  }

  /** A member of a new cluster, as etcd bootstraps it: term 1 and only {@code Snapshot.initial}. */
  public static RaftState bootstrap(
      RaftSettings settings, NodeId self, Configuration configuration, RandomSource random) {
    Snapshot start = Snapshot.initial(configuration);
    HardState hardState = new HardState(start.term(), null, start.index());
    return recover(settings, self, hardState, RaftLog.startingAt(start), random);
  }

  /**
   * Recovers a follower from durable state. Only its snapshot is applied, so the caller must apply
   * {@link #unapplied()} immediately.
   *
   * @param log the durable snapshot and the entries after it
   * @param random drawn from once, so that a restarted member gets new timeouts
   * @throws IllegalArgumentException if the commit index is beyond the log, which means that
   *     committed entries are lost; etcd refuses to start then, so a driver must check first
   */
  public static RaftState recover(
      RaftSettings settings, NodeId self, HardState hardState, RaftLog log, RandomSource random) {
    if (hardState.commit() > log.lastIndex()) {
      throw new IllegalArgumentException(
          "commit index " + hardState.commit() + " is beyond the last index " + log.lastIndex());
    }
    Draft draft = new Draft(settings, self, log);
    draft.term = Math.max(hardState.term(), log.lastTerm());
    draft.vote = draft.term == hardState.term() ? hardState.vote() : null;
    draft.commit = Math.max(hardState.commit(), log.snapshot().index());
    draft.applied = log.snapshot().index();
    draft.randomSeed = random.nextLong();
    RoleRule.reset(draft);
    return draft;
  }

  public RaftSettings settings() {
    return settings;
  }

  public NodeId self() {
    return self;
  }

  public Role role() {
    return role;
  }

  public long term() {
    return term;
  }

  /** The candidate that the member voted for in this term. */
  public @Nullable NodeId vote() {
    return vote;
  }

  /** The members whose votes it has counted in its current campaign, including its own. */
  public List<NodeId> grantedVotes() {
    return votes.granted();
  }

  /** The known leader of this term. */
  public @Nullable NodeId leader() {
    return leader;
  }

  public boolean hasLeader() {
    return leader != null;
  }

  public boolean isLeader() {
    return role == Role.LEADER;
  }

  public long commit() {
    return commit;
  }

  /** The highest index reported by {@link RaftInput.Applied}. */
  public long applied() {
    return applied;
  }

  public RaftLog log() {
    return log;
  }

  public long lastIndex() {
    return log.lastIndex();
  }

  public Configuration configuration() {
    return configuration;
  }

  /** The target of this leader's pending transfer. */
  public @Nullable NodeId transferTarget() {
    return transferTarget;
  }

  /** Ticks since the last message from a leader or, on a leader, since the last quorum check. */
  public int electionElapsed() {
    return electionElapsed;
  }

  /** The current randomized timeout, in ticks. */
  public int electionTimeout() {
    return electionTimeout;
  }

  /** The replication progress of all members, including this one; meaningful only on a leader. */
  public List<Progress> progress() {
    return List.of(peers);
  }

  /** The replication progress of one member, or null for a non-member. */
  public @Nullable Progress progress(NodeId member) {
    int peer = find(peers, member);
    return peer < 0 ? null : peers[peer];
  }

  public HardState hardState() {
    return new HardState(term, vote, commit);
  }

  /** Committed entries that {@link RaftInput.Applied} has not covered yet. */
  public EntryList unapplied() {
    return log.slice(Math.max(applied + 1, log.firstIndex()), commit);
  }

  /** A snapshot of everything applied so far. */
  public Snapshot snapshotOf(Snapshot.Image image) {
    return new Snapshot(applied, log.termAt(applied), configuration, image);
  }

  static int find(Progress[] peers, NodeId member) {
    for (int i = 0; i < peers.length; i++) {
      if (peers[i].member().index() == member.index()) {
        return i;
      }
    }
    return -1;
  }

  @Override
  public String toString() {
    return self
        + " "
        + role.label()
        + " term "
        + term
        + " log ["
        + log.firstIndex()
        + ", "
        + log.lastIndex()
        + "] commit "
        + commit;
  }
}

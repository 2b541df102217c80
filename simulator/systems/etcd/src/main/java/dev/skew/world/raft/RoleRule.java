package dev.skew.world.raft;

import static dev.skew.kernel.Checks.check;

import dev.skew.world.topology.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Role transitions (paper, figure 4) and the state that they reset. */
final class RoleRule {

  private RoleRule() {}

  static void becomeFollower(Draft draft, long term, @Nullable NodeId leader) {
    if (draft.term != term) {
      enterTerm(draft, term, /* isReceived= */ true);
    }
    reset(draft);
    draft.leader = leader;
    setRole(draft, Role.FOLLOWER);
  }

  /** Raises the term and votes for itself. */
  static void becomeCandidate(Draft draft) {
    check(!draft.isLeader(), "a leader cannot become a candidate in term %d", draft.term);
    enterTerm(draft, draft.term + 1, /* isReceived= */ false);
    reset(draft);
    draft.vote = draft.self;
    setRole(draft, Role.CANDIDATE);
  }

  /** Changes neither term nor vote, and draws no new timeout. */
  static void becomePreCandidate(Draft draft) {
    check(!draft.isLeader(), "a leader cannot become a pre-candidate in term %d", draft.term);
    draft.votes = Votes.NONE;
    draft.leader = null;
    setRole(draft, Role.PRE_CANDIDATE);
  }

  /** Starts the term with an empty entry, without which older entries never commit (§5.4.2, §8). */
  static void becomeLeader(Draft draft) {
    check(
        draft.role != Role.FOLLOWER,
        "a follower cannot become leader in term %d without a campaign",
        draft.term);
    reset(draft);
    draft.leader = draft.self;
    setRole(draft, Role.LEADER);
    int self = draft.peer(draft.self);
    draft.setPeer(self, draft.peers[self].replicating());

    // Assumes that an earlier term's change is still unapplied, to avoid scanning the log.
    draft.pendingChange = draft.log.lastIndex();
    ReplicationRule.appendOwn(draft, List.of(Payload.NoOp.INSTANCE));
  }

  /** Resets volatile state on every transition except to pre-candidate. */
  static void reset(Draft draft) {
    draft.leader = null;
    draft.electionElapsed = 0;
    draft.heartbeatElapsed = 0;
    int shortest = draft.settings.electionTicks();
    draft.electionTimeout = shortest + draft.draw(shortest);
    TransferRule.abort(draft);
    draft.votes = Votes.NONE;
    draft.pendingChange = 0;
    draft.reads = List.of();
    draft.postponedReads = List.of();
    resetProgress(draft);
  }

  private static void enterTerm(Draft draft, long term, boolean isReceived) {
    draft.emit(new RaftNotice.TermChanged(draft.term, term, isReceived));
    draft.term = term;
    draft.vote = null;
  }

  private static void resetProgress(Draft draft) {
    Progress[] fresh = new Progress[draft.peers.length];
    long last = draft.log.lastIndex();
    for (int i = 0; i < fresh.length; i++) {
      Progress old = draft.peers[i];
      Progress unknown = Progress.unknown(old.member(), old.learner(), last + 1);
      fresh[i] = old.member().equals(draft.self) ? unknown.acknowledged(last) : unknown;
    }
    draft.setPeers(fresh);
  }

  private static void setRole(Draft draft, Role role) {
    if (draft.role != role) {
      draft.emit(new RaftNotice.RoleChanged(draft.role, role, draft.term));
      draft.role = role;
    }
  }
}

package dev.skew.system.etcd.server;

import dev.skew.world.network.Channel;
import dev.skew.world.node.NodeContext;
import dev.skew.world.raft.BallotBook;
import dev.skew.world.raft.BallotBook.Ballot;
import dev.skew.world.raft.BallotBook.DoubleVote;
import dev.skew.world.raft.Configuration;
import dev.skew.world.raft.MembershipChange;
import dev.skew.world.raft.RaftInput;
import dev.skew.world.raft.RaftMessage;
import dev.skew.world.raft.RaftMessage.VoteRequest;
import dev.skew.world.raft.RaftMessage.VoteResponse;
import dev.skew.world.raft.RaftState;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Detects and removes members that vote twice in a term. This is off by default, because etcd
 * trusts every vote.
 *
 * <p>When a losing candidate hears from a leader, it broadcasts the votes that it received. A
 * member that sees one voter's ballots for two candidates in a term broadcasts them as proof. It
 * then neither votes for nor follows the Byzantine member, and the leader proposes its removal.
 * Until the removal commits, that member's acknowledgments count, as do its votes where this is
 * safe.
 *
 * <p>Two leaders of the same term both resign. etcd's leader instead ignores the other's messages
 * ({@code stepLeader}), so both continue while followers respond.
 */
final class DoubleVoteDetector {

  private final EtcdServer server;
  private final AdminRequests requests;
  private final NodeContext context;
  private final EtcdSettings settings;
  private final EtcdBoot boot;
  private final BallotBook book = new BallotBook();

  /** The known leaders of the latest term that had one. */
  private final Set<NodeId> leaders = new TreeSet<>();

  private long leadersTerm;
  private int ticks;

  DoubleVoteDetector(
      EtcdServer server,
      AdminRequests requests,
      NodeContext context,
      EtcdSettings settings,
      EtcdBoot boot) {
    this.server = server;
    this.requests = requests;
    this.context = context;
    this.settings = settings;
    this.boot = boot;
  }

  /** Inspects an incoming message, and returns false if it must be dropped. */
  boolean admits(NodeId from, RaftMessage message) {
    boot.voter().onReceive(from, message, server.state());
    if (!settings.voteEvidence()) {
      return true;
    }
    if (message instanceof VoteRequest request) {
      recordBallot(new Ballot(request.term(), from, from));
    } else if (message instanceof VoteResponse response && response.granted()) {
      onVote(from, response.term());
    } else if (isLeaderMessage(message)) {
      onLeader(from, message.term());
    }
    return !book.isProved(from) || isHarmless(message);
  }

  /** The message to send: the original, unless this member turns a rejection into a second vote. */
  RaftMessage rewriteOutgoing(NodeId to, RaftMessage message) {
    Optional<NodeId> firstChoice = boot.voter().takeSecondVote(to, message);
    if (firstChoice.isEmpty()) {
      return message;
    }
    context.trace(new VoteEvent.VotedTwice(context.self(), to, firstChoice.get(), message.term()));
    return new VoteResponse(message.term(), /* granted= */ true);
  }

  void onReport(BallotReport report) {
    if (settings.voteEvidence() && report.cluster() == boot.wal().cluster()) {
      report
          .voters()
          .forEach(voter -> recordBallot(new Ballot(report.term(), voter, report.candidate())));
    }
  }

  /** Retries the removal of Byzantine members once per election timeout. */
  void onTick() {
    if (settings.voteEvidence() && ++ticks >= settings.raft().electionTicks()) {
      ticks = 0;
      book.proofs().forEach(this::pursueRemoval);
    }
  }

  void onApplied(MembershipChange change) {
    if (change.kind() == MembershipChange.Kind.REMOVE && book.isProved(change.node())) {
      context.trace(new VoteEvent.Expelled(context.self(), change.node()));
    }
  }

  /**
   * Records a vote for this member and the implied self-vote; the vote may arrive after the
   * election.
   */
  private void onVote(NodeId from, long term) {
    recordBallot(new Ballot(term, context.self(), context.self()));
    recordBallot(new Ballot(term, from, context.self()));
    if (term <= leadersTerm) {
      broadcastVotes(term, List.of(from));
    }
  }

  private void onLeader(NodeId leader, long term) {
    if (term < leadersTerm || (term == leadersTerm && leaders.contains(leader))) {
      return;
    }
    long undecided = Math.min(term, leadersTerm + 1);
    if (term > leadersTerm) {
      leaders.clear();
    }
    leadersTerm = term;
    leaders.add(leader);
    recordBallot(new Ballot(term, leader, leader));
    book.votersFor(context.self(), undecided, term).forEach(this::broadcastVotes);
    if (server.state().isLeader() && server.state().term() == term) {
      server.step(new RaftInput.Resign());
    }
  }

  private void recordBallot(Ballot ballot) {
    if (ballot.voter().equals(context.self()) && !ballot.candidate().equals(context.self())) {
      return; // an honest member knows its own vote, and a Byzantine one does not report itself
    }
    book.enter(ballot).ifPresent(this::onProof);
  }

  private void onProof(DoubleVote proof) {
    if (proof.voter().equals(context.self())) {
      return;
    }
    context.trace(new VoteEvent.Accused(context.self(), proof));
    broadcastProof(proof);
    if (server.state().isLeader()) {
      pursueRemoval(proof);
    }
  }

  /**
   * Proposes the removal on the leader; other members resend the proof to the leader. Without an
   * honest leader they broadcast it, because others may have missed it and follow the Byzantine
   * member.
   */
  private void pursueRemoval(DoubleVote proof) {
    RaftState state = server.state();
    NodeId leader = state.leader();
    if (!state.configuration().contains(proof.voter())) {
      return;
    }
    if (state.isLeader()) {
      MembershipChange change = new MembershipChange(MembershipChange.Kind.REMOVE, proof.voter());
      if (requests.mayChange(change)) {
        server.step(new RaftInput.ProposeChange(change));
      }
    } else if (leader != null && !leader.equals(proof.voter())) {
      sendProof(leader, proof);
    } else {
      broadcastProof(proof);
    }
  }

  private void broadcastProof(DoubleVote proof) {
    others()
        .filter(member -> !member.equals(proof.voter()))
        .forEach(member -> sendProof(member, proof));
  }

  private void broadcastVotes(long term, List<NodeId> voters) {
    others().forEach(member -> sendVotes(member, context.self(), term, voters));
  }

  private Stream<NodeId> others() {
    return server.state().configuration().members().stream()
        .filter(member -> !member.equals(context.self()));
  }

  private void sendProof(NodeId to, DoubleVote proof) {
    for (Ballot ballot : proof.ballots()) {
      sendVotes(to, ballot.candidate(), ballot.term(), List.of(ballot.voter()));
    }
  }

  private void sendVotes(NodeId to, NodeId candidate, long term, List<NodeId> voters) {
    context.send(
        to, Channel.RAFT_MESSAGE, new BallotReport(boot.wal().cluster(), term, candidate, voters));
  }

  /** Whether this message from a Byzantine member can be accepted. */
  private boolean isHarmless(RaftMessage message) {
    if (message instanceof VoteResponse || message instanceof RaftMessage.PreVoteResponse) {
      return majoritiesShareHonestVoter();
    }
    return !isLeaderMessage(message)
        && !(message instanceof VoteRequest)
        && !(message instanceof RaftMessage.PreVoteRequest);
  }

  /**
   * Whether any two majorities share an honest voter, which guarantees one leader per term and
   * leader completeness (Raft paper §5.4.3). Byzantine members can then keep voting; without them
   * an election may need every other vote.
   */
  private boolean majoritiesShareHonestVoter() {
    Configuration group = server.state().configuration();
    long byzantineVoters =
        book.proofs().stream().filter(proof -> group.voters().contains(proof.voter())).count();
    return group.commonOfMajorities() > byzantineVoters;
  }

  private static boolean isLeaderMessage(RaftMessage message) {
    return message instanceof RaftMessage.AppendEntries
        || message instanceof RaftMessage.Heartbeat
        || message instanceof RaftMessage.InstallSnapshot
        || message instanceof RaftMessage.TimeoutNow;
  }
}

package dev.skew.system.etcd.server;

import static dev.skew.system.etcd.server.EtcdSettings.DEFAULT;
import static dev.skew.world.node.TestNode.PEER;
import static dev.skew.world.node.TestNode.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.Seed;
import dev.skew.kernel.SimTime;
import dev.skew.world.node.TestDisk;
import dev.skew.world.node.TestNode;
import dev.skew.world.raft.BallotBook.DoubleVote;
import dev.skew.world.raft.Configuration;
import dev.skew.world.raft.EntryList;
import dev.skew.world.raft.MembershipChange;
import dev.skew.world.raft.RaftInput;
import dev.skew.world.raft.RaftMessage.AppendEntries;
import dev.skew.world.raft.RaftMessage.AppendResponse;
import dev.skew.world.raft.RaftMessage.Heartbeat;
import dev.skew.world.raft.RaftMessage.VoteRequest;
import dev.skew.world.raft.RaftMessage.VoteResponse;
import dev.skew.world.raft.Role;
import dev.skew.world.raft.Snapshot;
import dev.skew.world.topology.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Double voting by a Byzantine member, and its detection by the others. */
class DoubleVoteDetectorTest {

  private static final NodeId THIRD = new NodeId(2, "etcd-2");
  private static final NodeId BYZANTINE = new NodeId(3, "etcd-3");
  private static final List<NodeId> FOUR = List.of(SELF, PEER, THIRD, BYZANTINE);

  private final TestNode node = new TestNode();
  private RaftWal wal = new RaftWal(Snapshot.initial(Configuration.ofVoters(FOUR)));
  private final ByzantineVoter voter = new ByzantineVoter();
  private EtcdServer server = boot(true);

  @Test
  void anHonestMemberRefusesASecondVote() {
    requestVote(PEER, 5);
    requestVote(THIRD, 5);

    assertThat(votes()).containsExactly(true, false);
    assertThat(node.traced).noneMatch(VoteEvent.class::isInstance);
  }

  @Test
  void byzantineMemberGrantsASecondVoteAndPersistsTheFirst() {
    voter.voteTwice(1, new Seed(1).random());
    requestVote(PEER, 5);
    requestVote(THIRD, 5);

    assertThat(votes()).containsExactly(true, true);
    assertThat(wal.hardState().vote()).isEqualTo(PEER);
    assertThat(node.traced).contains(new VoteEvent.VotedTwice(SELF, THIRD, PEER, 5));
  }

  @Test
  void byzantineBehaviorSurvivesARestart() {
    voter.voteTwice(1, new Seed(1).random());
    requestVote(PEER, 5);
    server = boot(true);
    requestVote(THIRD, 5);

    assertThat(votes()).containsExactly(true, true);
  }

  /** The second vote still requires an up-to-date log (Raft paper §5.4.1). */
  @Test
  void byzantineMemberRejectsAStaleCandidate() {
    voter.voteTwice(1, new Seed(1).random());
    requestVote(PEER, 5);
    node.receive(THIRD, new VoteRequest(5, 0, 0, false));
    node.runFor(100 * SimTime.MILLISECOND);

    assertThat(votes()).containsExactly(true, false);
  }

  @Test
  void losingCandidateBroadcastsItsVotes() {
    long term = campaign();
    node.receive(BYZANTINE, new VoteResponse(term, true));
    node.receive(PEER, new Heartbeat(term, 1, 0, 0));

    assertThat(reports(PEER)).containsExactly(report(term, SELF, SELF, BYZANTINE));
    assertThat(reports(THIRD)).containsExactly(report(term, SELF, SELF, BYZANTINE));
  }

  @Test
  void lateVoteIsAlsoBroadcast() {
    long term = campaign();
    node.receive(PEER, new Heartbeat(term, 1, 0, 0));
    node.receive(BYZANTINE, new VoteResponse(term, true));

    assertThat(reports(PEER)).contains(report(term, SELF, BYZANTINE));
  }

  @Test
  void leaderProposesToRemoveADoubleVoter() {
    long term = lead();
    node.receive(BYZANTINE, new VoteResponse(term, true));
    commitAll(term);
    node.receive(THIRD, report(term, THIRD, BYZANTINE));

    DoubleVote proof = new DoubleVote(term, BYZANTINE, SELF, THIRD);
    assertThat(node.traced).contains(new VoteEvent.Accused(SELF, proof));
    assertThat(lastPayload())
        .isEqualTo(new MembershipChange(MembershipChange.Kind.REMOVE, BYZANTINE));
    assertThat(reports(PEER))
        .contains(report(term, SELF, BYZANTINE), report(term, THIRD, BYZANTINE));
    assertThat(reports(BYZANTINE)).doesNotContain(report(term, THIRD, BYZANTINE));
  }

  @Test
  void removalIsTracedOnceItIsApplied() {
    long term = lead();
    node.receive(BYZANTINE, new VoteResponse(term, true));
    commitAll(term);
    node.receive(THIRD, report(term, THIRD, BYZANTINE));
    commitAll(term);

    assertThat(server.state().configuration().voters()).containsExactly(SELF, PEER, THIRD);
    assertThat(node.traced).contains(new VoteEvent.Expelled(SELF, BYZANTINE));
  }

  /** Strict reconfiguration ({@code mayRemoveMember}): too few members would remain. */
  @Test
  void removalWaitsUntilAQuorumWouldRemain() {
    long term = lead();
    node.peers = List.of(BYZANTINE);
    node.receive(BYZANTINE, new VoteResponse(term, true));
    commitAll(term);
    node.receive(THIRD, report(term, THIRD, BYZANTINE));

    assertThat(lastPayload()).isNotInstanceOf(MembershipChange.class);

    node.peers = List.of(PEER, THIRD, BYZANTINE);
    node.runFor(1_100 * SimTime.MILLISECOND);
    assertThat(server.state().isLeader()).isTrue();
    assertThat(lastPayload())
        .isEqualTo(new MembershipChange(MembershipChange.Kind.REMOVE, BYZANTINE));
  }

  @Test
  void provenDoubleVoterIsNotFollowedAndGetsNoVote() {
    node.receive(PEER, report(5, PEER, BYZANTINE));
    node.receive(PEER, report(5, THIRD, BYZANTINE));
    node.receive(BYZANTINE, new Heartbeat(6, 1, 0, 0));
    requestVote(BYZANTINE, 7);

    assertThat(server.state().leader()).isNull();
    assertThat(server.state().term()).isLessThan(6);
    assertThat(votes()).isEmpty();
  }

  /** With three members, two majorities can overlap in only the Byzantine member. */
  @Test
  void byzantineVoteIsIgnoredInAnOddSizedCluster() {
    wal = new RaftWal(Snapshot.initial(Configuration.ofVoters(List.of(SELF, PEER, BYZANTINE))));
    server = boot(true);
    node.receive(PEER, report(5, PEER, BYZANTINE));
    node.receive(PEER, report(5, SELF, BYZANTINE));
    long term = campaign();
    node.receive(BYZANTINE, new VoteResponse(term, true));

    assertThat(server.state().role()).isEqualTo(Role.CANDIDATE);
  }

  /** With four members, two majorities share two members, one of which is honest. */
  @Test
  void byzantineVoteCountsInAnEvenSizedCluster() {
    node.receive(PEER, report(5, PEER, BYZANTINE));
    node.receive(PEER, report(5, THIRD, BYZANTINE));
    long term = campaign();
    node.receive(BYZANTINE, new VoteResponse(term, true));
    node.receive(PEER, new VoteResponse(term, true));

    assertThat(server.state().role()).isEqualTo(Role.LEADER);
  }

  @Test
  void votesOfTwoByzantineMembersOfFourAreIgnored() {
    for (NodeId byzantine : List.of(BYZANTINE, THIRD)) {
      node.receive(PEER, report(5, PEER, byzantine));
      node.receive(PEER, report(5, SELF, byzantine));
    }
    long term = campaign();
    node.receive(BYZANTINE, new VoteResponse(term, true));
    node.receive(THIRD, new VoteResponse(term, true));

    assertThat(server.state().role()).isEqualTo(Role.CANDIDATE);
  }

  /**
   * The Byzantine member may lead those without the proof, so there may be no other leader to
   * notify.
   */
  @Test
  void memberWithoutAnHonestLeaderRebroadcastsItsProof() {
    node.receive(PEER, report(5, PEER, BYZANTINE));
    node.receive(PEER, report(5, THIRD, BYZANTINE));
    int before = reports(THIRD).size();
    node.runFor(1_100 * SimTime.MILLISECOND);

    assertThat(reports(THIRD).subList(before, reports(THIRD).size()))
        .contains(report(5, PEER, BYZANTINE), report(5, THIRD, BYZANTINE));
    assertThat(reports(BYZANTINE)).isEmpty();
  }

  @Test
  void proofIsResentToTheLeaderUntilTheRemoval() {
    node.receive(PEER, new Heartbeat(5, 1, 0, 0));
    node.receive(PEER, report(5, PEER, BYZANTINE));
    node.receive(PEER, report(5, THIRD, BYZANTINE));
    int before = reports(PEER).size();
    for (int i = 0; i < 12; i++) {
      node.runFor(100 * SimTime.MILLISECOND);
      node.receive(PEER, new Heartbeat(5, 1, 0, 0));
    }

    assertThat(reports(PEER).subList(before, reports(PEER).size()))
        .containsExactly(report(5, PEER, BYZANTINE), report(5, THIRD, BYZANTINE));
  }

  /** A candidate votes for itself, so requesting votes and granting one is a double vote. */
  @Test
  void candidateThatGrantsAVoteIsAccused() {
    long term = campaign();
    node.receive(BYZANTINE, new VoteRequest(term, 1, 1, false));
    node.receive(BYZANTINE, new VoteResponse(term, true));

    DoubleVote proof = new DoubleVote(term, BYZANTINE, BYZANTINE, SELF);
    assertThat(node.traced).contains(new VoteEvent.Accused(SELF, proof));
  }

  /** etcd's leader ignores the message ({@code stepLeader}), so both would continue. */
  @Test
  void leaderResignsOnHearingAnotherLeaderOfItsTerm() {
    long term = lead();
    node.receive(BYZANTINE, new VoteResponse(term, true));
    node.receive(PEER, new AppendEntries(term, 1, 1, 1, EntryList.EMPTY));

    assertThat(server.state().role()).isEqualTo(Role.FOLLOWER);
    assertThat(server.state().term()).isEqualTo(term);
  }

  @Test
  void votesAreNotComparedWithoutVoteEvidence() {
    server = boot(false);
    long term = lead();
    node.receive(PEER, new AppendEntries(term, 1, 1, 1, EntryList.EMPTY));
    node.receive(THIRD, report(term, THIRD, PEER));

    assertThat(server.state().isLeader()).isTrue();
    assertThat(node.sent(BallotReport.class)).isEmpty();
    assertThat(node.traced).noneMatch(VoteEvent.class::isInstance);
  }

  @Test
  void ballotsOfAnotherClusterAreIgnored() {
    node.receive(PEER, new BallotReport(3, 5, PEER, List.of(BYZANTINE)));
    node.receive(PEER, new BallotReport(3, 5, THIRD, List.of(BYZANTINE)));

    assertThat(node.traced).noneMatch(VoteEvent.class::isInstance);
  }

  /** A member knows its own vote from its disk, and ignores reports about itself. */
  @Test
  void memberDoesNotAccuseItself() {
    node.receive(PEER, report(5, PEER, SELF));
    node.receive(PEER, report(5, THIRD, SELF));

    assertThat(node.traced).noneMatch(VoteEvent.class::isInstance);
  }

  private EtcdServer boot(boolean voteEvidence) {
    EtcdServer booted =
        new EtcdServer(
            node,
            new EtcdSettings(
                DEFAULT.raft(),
                DEFAULT.tickNanos(),
                DEFAULT.requestTimeoutNanos(),
                0,
                voteEvidence,
                DEFAULT.options()),
            TestDisk.on(node.queue, wal),
            TestBoot.of(wal, 1, 0, voter));
    node.peers = List.of(PEER, THIRD, BYZANTINE);
    node.start(booted);
    return booted;
  }

  /** Delivers a vote request from a candidate with an up-to-date log. */
  private void requestVote(NodeId candidate, long term) {
    node.receive(candidate, new VoteRequest(term, 4, 1, false));
    node.runFor(100 * SimTime.MILLISECOND);
  }

  /** Starts a campaign and returns its term. */
  private long campaign() {
    server.step(new RaftInput.Campaign());
    node.runFor(50 * SimTime.MILLISECOND);
    return server.state().term();
  }

  /** Wins an election with the votes of the honest members. */
  private long lead() {
    long term = campaign();
    node.receive(PEER, new VoteResponse(term, true));
    node.receive(THIRD, new VoteResponse(term, true));
    node.runFor(50 * SimTime.MILLISECOND);
    return term;
  }

  /** Acknowledges the leader's whole log from the honest followers. */
  private void commitAll(long term) {
    for (NodeId follower : List.of(PEER, THIRD)) {
      node.receive(follower, new AppendResponse(term, server.state().lastIndex(), false, 0, 0));
    }
    node.runFor(50 * SimTime.MILLISECOND);
  }

  private Object lastPayload() {
    return server.state().log().entryAt(server.state().lastIndex()).payload();
  }

  private List<Boolean> votes() {
    return node.sent(VoteResponse.class).stream().map(VoteResponse::granted).toList();
  }

  private List<BallotReport> reports(NodeId to) {
    return node.sent.stream()
        .filter(sent -> sent.to().equals(to) && sent.message() instanceof BallotReport)
        .map(sent -> (BallotReport) sent.message())
        .toList();
  }

  private static BallotReport report(long term, NodeId candidate, NodeId... voters) {
    return new BallotReport(0, term, candidate, List.of(voters));
  }
}

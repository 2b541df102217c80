package dev.skew.system.etcd;

import dev.skew.world.network.WireMessage;
import dev.skew.world.raft.RaftMessage;
import dev.skew.world.raft.RaftNotice;
import dev.skew.world.raft.RaftState;
import dev.skew.world.raft.Role;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;

/** Explains what one input did to a member's role, term and vote. */
record ElectionSentences(RaftState before, RaftState after, List<RaftNotice> notices) {

  Optional<String> ofTimer() {
    if (notice(RaftNotice.QuorumLost.class).isPresent()) {
      return Optional.of(
          "%s steps down: it has not heard from a majority (%s) for an election timeout, so it cannot commit anything."
              .formatted(self(), majority()));
    }
    String cause =
        before.role() == Role.FOLLOWER
            ? "it has not heard from a leader"
            : "its campaign has not won a majority";
    return notice(RaftNotice.CampaignStarted.class)
        .map(
            started ->
                "The election timer of %s runs out, because %s. %s"
                    .formatted(self(), cause, campaign()));
  }

  Optional<String> ofMessage(NodeId from, WireMessage message) {
    if (message instanceof RaftMessage.VoteRequest request) {
      return Optional.of(
          request(
              from, request, before.log().isNotNewerThan(request.lastTerm(), request.lastIndex())));
    } else if (message instanceof RaftMessage.PreVoteRequest request) {
      return Optional.of(
          request(
              from, request, before.log().isNotNewerThan(request.lastTerm(), request.lastIndex())));
    } else if (message instanceof RaftMessage.VoteResponse response) {
      return Optional.of(response(from, "vote", response.granted()));
    } else if (message instanceof RaftMessage.PreVoteResponse response) {
      return Optional.of(response(from, "pre-vote", response.granted()));
    } else if (message instanceof RaftMessage.TimeoutNow
        && notice(RaftNotice.CampaignStarted.class).isPresent()) {
      return Optional.of(
          "%s tells %s to take over without waiting for its timer. %s"
              .formatted(from, self(), campaign()));
    } else if (from.equals(after.leader())
        && (!from.equals(before.leader()) || after.term() > before.term())) {
      return Optional.of(
          "%s hears from %s, the leader of term %d, so it %s and restarts its election timer."
              .formatted(
                  self(),
                  from,
                  after.term(),
                  before.isLeader() ? "steps down, follows it" : "follows it"));
    } else if (after.term() > before.term() && after.role() == Role.FOLLOWER) {
      return Optional.of(
          "%s learns of term %d from %s. A higher term ends all earlier ones, so it is now a follower without a leader."
              .formatted(self(), after.term(), from));
    }
    return Optional.empty();
  }

  private String campaign() {
    if (after.isLeader()) {
      return "As the only voter, it becomes the leader of term %d.".formatted(after.term());
    }
    return after.role() == Role.PRE_CANDIDATE
        ? "It asks whether the others would vote for it, before it raises its term."
        : "It starts term %d, votes for itself and asks the others for their votes; it needs %s."
            .formatted(after.term(), majority());
  }

  private String request(NodeId from, RaftMessage request, boolean isUpToDate) {
    Optional<RaftNotice.VoteDecided> decision = notice(RaftNotice.VoteDecided.class);
    if (decision.isEmpty()) {
      return "%s ignores the request of %s for a vote in term %d: %s."
          .formatted(self(), from, request.term(), whyIgnored(request));
    } else if (!decision.get().granted()) {
      return "%s refuses to vote for %s in term %d: %s."
          .formatted(self(), from, request.term(), whyRefused(request, isUpToDate));
    }
    return request instanceof RaftMessage.PreVoteRequest
        ? "%s would vote for %s, whose log is at least as up to date as its own. A pre-vote is not binding."
            .formatted(self(), from)
        : "%s votes for %s in term %d: it has voted for nobody else in this term, and the candidate's log is at least as up to date as its own."
            .formatted(self(), from, request.term());
  }

  private String whyIgnored(RaftMessage request) {
    if (notice(RaftNotice.VoteIgnored.class).isPresent()) {
      return before.isLeader()
          ? "it still considers itself the leader"
          : "it heard from its leader less than the minimum election timeout ago";
    }
    return request.term() < before.term()
        ? "it is already in term " + before.term()
        : "it does not accept messages from that sender";
  }

  private String whyRefused(RaftMessage request, boolean isUpToDate) {
    NodeId vote = after.vote();
    if (request.term() < before.term()) {
      return "it is already in term " + before.term();
    } else if (!isUpToDate) {
      return "its own log is more up to date, so the candidate might lack committed writes";
    } else if (vote == null) {
      return "this term already has a leader";
    }
    return "it has already voted for %s, and a member votes once per term"
        .formatted(vote.equals(self()) ? "itself" : vote.name());
  }

  private String response(NodeId from, String ballot, boolean isGranted) {
    String received =
        "%s receives %s from %s".formatted(self(), isGranted ? "a " + ballot : "a refusal", from);
    if (after.isLeader()) {
      return before.isLeader()
          ? received + ". It has already won, so nothing changes."
          : "%s. That makes %s, a majority, so it becomes the leader of term %d."
              .formatted(received, majority(), after.term());
    } else if (notice(RaftNotice.CampaignStarted.class).isPresent()) {
      return received + ", which makes a majority. " + campaign();
    } else if (after.term() > before.term()) {
      return "%s, which is in the higher term %d, so it becomes a follower."
          .formatted(received, after.term());
    } else if (after.role() == Role.FOLLOWER) {
      return received
          + (before.role() == Role.FOLLOWER
              ? ", but its campaign has already ended."
              : ". It can no longer win, so it becomes a follower.");
    } else if (isGranted && !after.grantedVotes().contains(from)) {
      return received + ", but it does not count in the current round.";
    }
    return "%s. With its own vote it has %d, and it needs %s."
        .formatted(received, after.grantedVotes().size(), majority());
  }

  private String majority() {
    return before.configuration().quorum() + " of " + before.configuration().voters().size();
  }

  private NodeId self() {
    return after.self();
  }

  private <T extends RaftNotice> Optional<T> notice(Class<T> type) {
    return notices.stream().filter(type::isInstance).map(type::cast).findFirst();
  }
}

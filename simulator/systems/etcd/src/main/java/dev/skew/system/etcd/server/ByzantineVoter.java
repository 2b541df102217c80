package dev.skew.system.etcd.server;

import dev.skew.kernel.RandomSource;
import dev.skew.world.raft.RaftMessage;
import dev.skew.world.raft.RaftMessage.VoteRequest;
import dev.skew.world.raft.RaftMessage.VoteResponse;
import dev.skew.world.raft.RaftState;
import dev.skew.world.topology.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Makes a member Byzantine in all its incarnations: it persists its vote correctly, but also grants
 * one to a second candidate of the term whose log is up to date.
 */
final class ByzantineVoter {

  /** A pending second vote, with the candidate that has the first. */
  private record SecondVote(long term, NodeId voted) {}

  private final Map<NodeId, SecondVote> secondVotes = new HashMap<>(); // never iterated
  private double probability;
  private @Nullable RandomSource random;

  /**
   * @param stream a separate stream, so that Byzantine behavior does not affect other random draws
   */
  void voteTwice(double newProbability, RandomSource stream) {
    probability = newProbability;
    random = stream;
  }

  /** Observes a message before a member in this state handles it. */
  void onReceive(NodeId from, RaftMessage message, RaftState state) {
    NodeId voted = state.vote();
    if (random != null
        && voted != null
        && message instanceof VoteRequest request
        && isSecondVote(from, request, state)
        && random.nextBoolean(probability)) {
      secondVotes.put(from, new SecondVote(request.term(), voted));
    }
  }

  private static boolean isSecondVote(NodeId from, VoteRequest request, RaftState state) {
    return request.term() == state.term()
        && !from.equals(state.vote())
        && state.log().isNotNewerThan(request.lastTerm(), request.lastIndex());
  }

  /** The candidate that has the first vote, if this response must become a second vote. */
  Optional<NodeId> takeSecondVote(NodeId to, RaftMessage message) {
    SecondVote secondVote = secondVotes.get(to);
    if (secondVote == null
        || !(message instanceof VoteResponse response)
        || response.granted()
        || response.term() != secondVote.term()) {
      return Optional.empty();
    }
    secondVotes.remove(to);
    return Optional.of(secondVote.voted());
  }
}

package dev.skew.world.raft;

import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Records the votes that a member has observed, and detects double votes.
 *
 * <p>Election safety relies on each member voting once per term (paper §5.2) and on overlapping
 * majorities. With an odd number of voters, two majorities may share only one member, whose double
 * vote then elects two leaders. With an even number, they share at least two.
 */
public final class BallotBook {

  /** The number of recent terms whose ballots are kept; older ballots prove nothing. */
  static final int KEPT_TERMS = 64;

  private final TreeMap<Long, Map<NodeId, NodeId>> candidates = new TreeMap<>();
  private final Map<NodeId, DoubleVote> proofs = new TreeMap<>();

  /** A vote, assumed to be signed and unforgeable as in Castro and Liskov 1999. */
  public record Ballot(long term, NodeId voter, NodeId candidate) {}

  /** Proof that a member voted for two candidates in one term. */
  public record DoubleVote(long term, NodeId voter, NodeId candidate, NodeId other) {

    /** The two conflicting ballots. */
    public List<Ballot> ballots() {
      return List.of(new Ballot(term, voter, candidate), new Ballot(term, voter, other));
    }
  }

  /** Records a ballot, and returns a proof if it reveals the voter's first known double vote. */
  public Optional<DoubleVote> enter(Ballot ballot) {
    Map<NodeId, NodeId> ofTerm = candidates.computeIfAbsent(ballot.term(), term -> new TreeMap<>());
    NodeId first = ofTerm.putIfAbsent(ballot.voter(), ballot.candidate());
    if (candidates.size() > KEPT_TERMS) {
      candidates.pollFirstEntry();
    }
    if (first == null || first.equals(ballot.candidate()) || isProved(ballot.voter())) {
      return Optional.empty();
    }
    DoubleVote proof = new DoubleVote(ballot.term(), ballot.voter(), first, ballot.candidate());
    proofs.put(ballot.voter(), proof);
    return Optional.of(proof);
  }

  /**
   * The voters for a candidate, by term.
   *
   * @param first the first term, inclusive
   * @param last the last term, inclusive
   */
  public SortedMap<Long, List<NodeId>> votersFor(NodeId candidate, long first, long last) {
    SortedMap<Long, List<NodeId>> voters = new TreeMap<>();
    candidates
        .subMap(first, true, last, true)
        .forEach(
            (term, choices) -> {
              List<NodeId> ofTerm = votersFor(candidate, choices);
              if (!ofTerm.isEmpty()) {
                voters.put(term, ofTerm);
              }
            });
    return voters;
  }

  private static List<NodeId> votersFor(NodeId candidate, Map<NodeId, NodeId> choices) {
    return choices.entrySet().stream()
        .filter(choice -> choice.getValue().equals(candidate))
        .map(Map.Entry::getKey)
        .toList();
  }

  public boolean isProved(NodeId voter) {
    return proofs.containsKey(voter);
  }

  /** One proof per member that voted twice, in {@link NodeId} order. */
  public List<DoubleVote> proofs() {
    return List.copyOf(proofs.values());
  }
}

package dev.skew.world.node;

import dev.skew.world.topology.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A server process's view of its peers.
 *
 * @param consensus null unless it is a member of a consensus group
 * @param missing peers that it considers down
 * @param quarantined peers that it knows to be in quarantine
 */
public record PeerStatus(
    @Nullable Consensus consensus, List<NodeId> missing, List<NodeId> quarantined) {

  /**
   * A member's view of its group.
   *
   * @param role the role, such as {@code follower}
   * @param leader null if it knows none
   * @param voters the members whose majority decides; empty if it does not report them
   */
  public record Consensus(
      String role, long term, long commitIndex, @Nullable NodeId leader, List<NodeId> voters) {

    public Consensus(String role, long term, long commitIndex, @Nullable NodeId leader) {
      this(role, term, commitIndex, leader, List.of());
    }
  }
}

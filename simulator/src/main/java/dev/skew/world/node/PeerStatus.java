package dev.skew.world.node;

import dev.skew.world.topology.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a server process believes about its peers.
 *
 * @param consensus null unless it is a member of a consensus group
 * @param missing peers that it considers down
 * @param quarantined peers that it knows to be in quarantine
 */
public record PeerStatus(
    @Nullable Consensus consensus, List<NodeId> missing, List<NodeId> quarantined) {

  /**
   * What a member says of its group.
   *
   * @param role as {@code follower}
   * @param leader whom it follows, null for nobody
   */
  public record Consensus(String role, long term, long commitIndex, @Nullable NodeId leader) {}
}

package dev.skew.world.network;

import dev.skew.world.topology.NodeId;
import java.util.Optional;
import java.util.Set;

/** Drops some of the packets on some links, like a firewall's rule for a port. */
@FunctionalInterface
public interface PacketFilter {

  /**
   * What a filter does on one link.
   *
   * @param lanes the packets that it drops
   * @param severs whether they include those that the two ends need to work together, so that the
   *     link counts as cut
   * @param onDrop runs for each dropped packet
   */
  record Effect(Set<Lane> lanes, boolean severs, Runnable onDrop) {}

  /** Its effect on the packets from one address to another. Either can be that of a guest. */
  Optional<Effect> on(NodeId from, NodeId to);
}

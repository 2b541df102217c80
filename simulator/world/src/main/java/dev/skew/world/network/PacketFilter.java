package dev.skew.world.network;

import dev.skew.world.topology.NodeId;
import java.util.Set;

/**
 * Drops some of the packets from one machine to another, like a firewall's rule for a port.
 *
 * @param severs whether they include those that the two need to work together, so that the link
 *     counts as cut
 * @param onDrop runs for each dropped packet
 */
public record PacketFilter(
    NodeId from, NodeId to, Set<Lane> lanes, boolean severs, Runnable onDrop) {

  LinkSelector links() {
    return LinkSelector.link(from, to);
  }
}

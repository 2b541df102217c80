package dev.skew.world.network;

import dev.skew.world.topology.NodeId;

/**
 * A node's callbacks from the network. They run in a queue event, never within {@link
 * VirtualNetwork#send}.
 */
public interface Endpoint {

  /** A message arrived; streams deliver in order. */
  void onMessage(NodeId from, Channel channel, WireMessage message);

  /** A connection to or from {@code peer} is ready for use. */
  default void onConnect(NodeId peer, Channel channel) {}

  /** This node's kernel detected that the connection was reset, closed or timed out. */
  default void onDisconnect(NodeId peer, Channel channel) {}

  /**
   * A message was dropped before it left this node, because no connection could take it (rafthttp's
   * {@code ReportUnreachable}). Later losses are not reported.
   */
  default void onUnreachable(NodeId peer, Channel channel, WireMessage message) {}

  /** A datagram arrived corrupted. By default it is ignored, as the UDP checksum ensures. */
  default void onCorrupted(NodeId from, Channel channel, WireMessage message) {}
}

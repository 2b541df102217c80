package dev.skew.world.network;

import dev.skew.world.network.NetworkEvent.MessageDelivered;

/** The callbacks from a {@link TcpFlow} to its connection. */
interface FlowOwner {

  boolean isReceiverOpen(TcpFlow flow);

  /** A complete message has arrived over a link. */
  void onDelivery(Link link, MessageDelivered message);

  void onDropped(MessageDelivered message);

  /** Data reached a closed socket, whose kernel replies with a reset. */
  void onArrivalAtClosedReceiver(TcpFlow flow);

  /** The sender closed its side and everything before arrived. */
  void onFin(TcpFlow flow);

  /** The sender's kernel gave up after the last retransmission. */
  void onRetriesExhausted(TcpFlow flow);

  /** Delivery is stalled, possibly for longer than the receiver's read timeout. */
  void onStalled(TcpFlow flow);
}

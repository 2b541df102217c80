package dev.skew.world.quorum;

import dev.skew.world.clock.HybridTimestamp;

/**
 * Tells a peer that the sender has stopped serving.
 *
 * @param heartbeat its last one, which gossip can still deliver afterward
 */
record ShutdownAnnouncement(HybridTimestamp sentAt, int heartbeat)
    implements StoreMessage.OfGossip {

  @Override
  public String kind() {
    return "shutdown";
  }

  @Override
  public void accept(int from, StoreMessageHandler handler) {
    handler.onShutdown(from, this);
  }
}

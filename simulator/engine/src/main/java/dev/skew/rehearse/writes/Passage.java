package dev.skew.rehearse.writes;

import dev.skew.world.network.NetworkEvent.MessageDelivered;
import dev.skew.world.network.NetworkEvent.MessageDropped;
import dev.skew.world.network.WireMessage;
import dev.skew.world.topology.NodeId;
import java.util.OptionalLong;

/**
 * A message that has just arrived or been dropped.
 *
 * @param sentNanos empty if it was dropped, because the trace then lacks that time
 */
public record Passage(NodeId from, NodeId to, WireMessage message, OptionalLong sentNanos) {

  static Passage of(MessageDelivered event) {
    return new Passage(
        event.from(), event.to(), event.message(), OptionalLong.of(event.sentNanos()));
  }

  static Passage of(MessageDropped event) {
    return new Passage(event.from(), event.to(), event.message(), OptionalLong.empty());
  }

  public boolean hasArrived() {
    return sentNanos.isPresent();
  }
}

package dev.skew.world.network;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.Seed;
import dev.skew.kernel.Trace;
import dev.skew.world.network.NetworkEvent.MessageDelivered;
import dev.skew.world.network.NetworkEvent.MessageDropped;
import dev.skew.world.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** Delivers messages and connection events to endpoints, and counts and traces them. */
final class EndpointDispatcher {

  final EventQueue queue;
  final Seed seed;
  final Fabric fabric;
  final TransmissionResult transmission = new TransmissionResult();

  /** Applies to new connections. */
  CongestionControl congestionControl = CongestionControl.CUBIC;

  /** Messages that were sent and neither delivered nor dropped yet. */
  long inFlight;

  long streamCount;

  private final Trace trace;

  /** A message that could not leave its node, to be reported to the sender. */
  private record Unsent(MessageDelivered message) {}

  EndpointDispatcher(EventQueue queue, Trace trace, Seed seed, Fabric fabric) {
    this.queue = queue;
    this.trace = trace;
    this.seed = seed;
    this.fabric = fabric;
  }

  void deliver(MessageDelivered delivery) {
    deliver(fabric.link(delivery.from(), delivery.to()), delivery);
  }

  void deliver(Link link, MessageDelivered delivery) {
    NetworkHost host = fabric.host(delivery.to());
    Endpoint endpoint = host.endpoint;
    if (!host.running || endpoint == null) {
      drop(delivery, DropReason.PROCESS_DOWN);
      return;
    }
    link.account.receivedMessages++;
    inFlight--;
    link.account.receivedBytes += delivery.message().sizeBytes();
    trace.record(delivery);
    endpoint.onMessage(delivery.from(), delivery.channel(), delivery.message());
  }

  void drop(MessageDelivered delivery, DropReason reason) {
    fabric.link(delivery.from(), delivery.to()).errors().droppedMessages++;
    inFlight--;
    trace.record(
        new MessageDropped(
            delivery.from(), delivery.to(), delivery.channel(), delivery.message(), reason));
  }

  /** Drops an unsent message, and notifies its sender in a separate event. */
  void reject(MessageDelivered delivery, DropReason reason) {
    drop(delivery, reason);
    queue.schedule(queue.nowNanos(), this::onUnsent, new Unsent(delivery));
  }

  private void onUnsent(@Nullable Object payload) {
    if (payload instanceof Unsent unsent) {
      MessageDelivered message = unsent.message();
      NetworkHost host = fabric.host(message.from());
      if (host.running && host.endpoint != null) {
        host.endpoint.onUnreachable(message.to(), message.channel(), message.message());
      }
    }
  }

  void connected(NodeId node, NodeId peer, Channel channel) {
    NetworkHost host = fabric.host(node);
    if (host.running && host.endpoint != null) {
      trace.record(new NetworkEvent.Connected(node, peer, channel));
      host.endpoint.onConnect(peer, channel);
    }
  }

  void disconnected(NodeId node, NodeId peer, Channel channel, String cause) {
    NetworkHost host = fabric.host(node);
    if (host.running && host.endpoint != null) {
      trace.record(new NetworkEvent.ConnectionLost(node, peer, channel, cause));
      host.endpoint.onDisconnect(peer, channel);
    }
  }

  void record(NetworkEvent event) {
    trace.record(event);
  }
}

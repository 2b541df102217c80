package dev.skew.world.node;

import dev.skew.kernel.EventTarget;
import dev.skew.world.network.Channel;
import dev.skew.world.network.Endpoint;
import dev.skew.world.network.WireMessage;
import dev.skew.world.topology.NodeId;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Converts network callbacks into messages to the machine's actor. */
record MachineEndpoint(EventTarget machine, Set<NodeId> connected, @Nullable ClientGateway gateway)
    implements Endpoint {

  @Override
  public void onMessage(NodeId from, Channel channel, WireMessage message) {
    NodeActor.Deliver deliver = new NodeActor.Deliver(from, channel, message);
    if (gateway != null && channel == Channel.CLIENT_REQUEST) {
      gateway.request(machine, deliver);
    } else {
      machine.onEvent(deliver);
    }
  }

  @Override
  public void onConnect(NodeId peer, Channel channel) {
    if (channel == Channel.RAFT_MESSAGE) {
      connected.add(peer);
    }
  }

  @Override
  public void onDisconnect(NodeId peer, Channel channel) {
    if (channel == Channel.RAFT_MESSAGE) {
      connected.remove(peer);
    }
    machine.onEvent(new NodeActor.Disconnected(peer, channel));
  }

  @Override
  public void onUnreachable(NodeId peer, Channel channel, WireMessage message) {
    machine.onEvent(new NodeActor.Unreachable(peer, channel, message));
  }
}

package dev.skew.system.pekko;

import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.ServerPorts;
import dev.skew.rehearse.system.SimulatedSystem;
import dev.skew.system.pekko.process.NodeSpec;
import dev.skew.world.network.Channel;
import dev.skew.world.topology.NodeId;
import java.util.Map;
import java.util.Optional;

/** What the Pekko nodes offer to an operator. */
interface PekkoOperations extends SimulatedSystem {

  int HTTP_PORT = 8080;

  @Override
  default Optional<ServerPorts> ports(NodeId node, Names names) {
    return Optional.of(
        ServerPorts.ofStore(
            HTTP_PORT,
            Map.of(Channel.PEER_CONTROL, NodeSpec.PORT, Channel.PEER_MESSAGE, NodeSpec.PORT)));
  }
}

package dev.skew.rehearse.scenario;

import dev.skew.world.fault.FaultTargets.Member;
import dev.skew.world.host.Packet;
import dev.skew.world.network.Channel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The TCP ports on which a server accepts each channel.
 *
 * @param forClients the ports for the nodes of other roles
 * @param forPeers the ports for the nodes of its own role
 */
public record ServerPorts(Map<Channel, Integer> forClients, Map<Channel, Integer> forPeers) {

  public static final ServerPorts NONE = new ServerPorts(Map.of(), Map.of());

  /** The ports of a data store, whose clients use one channel. */
  public static ServerPorts ofStore(int clientPort, Map<Channel, Integer> forPeers) {
    return new ServerPorts(Map.of(Channel.CLIENT_REQUEST, clientPort), forPeers);
  }

  /** The one port of a service. */
  public static ServerPorts ofService(int port) {
    Map<Channel, Integer> ports = Map.of(Channel.SERVICE_REQUEST, port);
    return new ServerPorts(ports, ports);
  }

  /** The ports of a node; empty for a client, and if its system does not declare them. */
  public static Optional<ServerPorts> of(Member node, Names names) {
    return node.isClient()
        ? Optional.empty()
        : SystemSchema.of(node.role()).ports(node.id(), names);
  }

  /** The channels that such a node needs. */
  public Map<Channel, Integer> usedBy(boolean isPeer) {
    return isPeer ? forPeers : forClients;
  }

  /** The port of a channel; {@link Packet#NO_PORT} if the server does not accept it. */
  public int of(Channel channel, boolean isFromPeer) {
    return usedBy(isFromPeer)
        .getOrDefault(channel, usedBy(!isFromPeer).getOrDefault(channel, Packet.NO_PORT));
  }

  /** The port of its clients; {@link Packet#NO_PORT} if it has none. */
  public int clientPort() {
    return forClients.values().stream().min(Integer::compare).orElse(Packet.NO_PORT);
  }

  /** The distinct ports, in ascending order. */
  public List<Integer> all() {
    return Stream.concat(forClients.values().stream(), forPeers.values().stream())
        .distinct()
        .sorted()
        .toList();
  }
}

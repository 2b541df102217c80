package dev.skew.system.host;

import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.shell.ToolProvider;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.host.Firewall;
import dev.skew.world.host.Packet;
import dev.skew.world.network.Channel;
import dev.skew.world.network.Lane;
import dev.skew.world.network.PacketFilter;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates the firewall rules whose effect depends on ports into filters of the network. */
record PortFilters(Cluster cluster) {

  Stream<PacketFilter> of(NodeId node, Firewall.Entry entry) {
    return entry.filteredPeers().stream()
        .map(peer -> filter(node, peer, entry))
        .filter(filter -> !filter.lanes().isEmpty());
  }

  private PacketFilter filter(NodeId node, NodeId peer, Firewall.Entry entry) {
    boolean isInput = entry.rule().chain() == Firewall.Chain.INPUT;
    NodeId from = isInput ? peer : node;
    NodeId to = isInput ? node : peer;
    Predicate<Packet> drops = packet -> entry.drops(peer, packet);
    Set<Lane> lanes =
        Lane.ALL.stream()
            .filter(
                lane ->
                    drops.test(
                        lane.isToListener()
                            ? request(to, lane.channel())
                            : request(from, lane.channel()).reply()))
            .collect(Collectors.toUnmodifiableSet());
    List<Packet> needed =
        Stream.concat(requests(from, to), requests(to, from).map(Packet::reply)).toList();
    boolean severs = needed.isEmpty() ? drops.test(Packet.ECHO) : needed.stream().anyMatch(drops);
    return new PacketFilter(from, to, lanes, severs, entry::countFiltered);
  }

  /** The servers of one system use its channels for peers, and all other nodes are its clients. */
  private Stream<Packet> requests(NodeId dialer, NodeId listener) {
    boolean arePeers = role(dialer).equals(role(listener));
    return ports(listener).keySet().stream()
        .filter(channel -> arePeers != (channel == Channel.CLIENT_REQUEST))
        .map(channel -> request(listener, channel));
  }

  private Packet request(NodeId listener, Channel channel) {
    return Packet.to(ports(listener).getOrDefault(channel, Packet.NO_PORT));
  }

  private Map<Channel, Integer> ports(NodeId node) {
    return system(node).channelPorts();
  }

  /** The ports of the servers whose connections cannot be told apart by port. */
  Stream<Integer> unsupportedPorts() {
    return cluster.members().stream()
        .map(member -> member.id())
        .filter(node -> cluster.handle(node) != null && ports(node).isEmpty())
        .flatMap(
            node ->
                Stream.of(
                    system(node).listenPorts(),
                    system(node).unsupportedPorts(),
                    ScrapeJob.ofRole(role(node)).stream().map(ScrapeJob::port).toList()))
        .flatMap(List::stream);
  }

  private ToolProvider system(NodeId node) {
    String role = role(node);
    return Plugins.named(ToolProvider.class, role).orElse(() -> role);
  }

  private String role(NodeId node) {
    return cluster.members().get(node.index()).role();
  }
}

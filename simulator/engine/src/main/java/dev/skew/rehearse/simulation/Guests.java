package dev.skew.rehearse.simulation;

import dev.skew.rehearse.cluster.ClusterClocks;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The addresses that belong to no machine of the topology, such as those of pods. Their indexes
 * follow that of the operator console, and are never reused.
 */
public final class Guests {
  private final int firstIndex;
  private final ClusterClocks clocks;
  private final List<Entry> entries = new ArrayList<>();
  private final Map<NodeId, String> ips = new HashMap<>(); // never iterated
  private final Map<NodeId, Integer> ports = new HashMap<>(); // never iterated

  /** The handle of an address without a server. */
  private final NodeHandle down = new NodeHandle();

  private record Entry(NodeId machine, String role, NodeHandle handle) {}

  Guests(int firstIndex, ClusterClocks clocks) {
    this.firstIndex = firstIndex;
    this.clocks = clocks;
  }

  /**
   * Creates an address on a machine, whose clock it shares.
   *
   * @param role the role of the server that will run there
   */
  public NodeId add(String name, NodeId machine, String role) {
    NodeId address = new NodeId(firstIndex + entries.size(), name);
    entries.add(new Entry(machine, role, down));
    clocks.share(address, machine);
    return address;
  }

  /** Sets the server at an address; null once it is gone. */
  public void setServer(NodeId address, @Nullable NodeHandle handle) {
    Entry entry = entry(address);
    entries.set(
        address.index() - firstIndex,
        new Entry(entry.machine(), entry.role(), handle == null ? down : handle));
  }

  /** Sets the IP address at which others see a guest. */
  public void setIp(NodeId address, String ip) {
    ips.put(address, ip);
  }

  /** Sets the port of a guest whose packets its machine forwards, as it does those of a pod. */
  public void forward(NodeId address, int port) {
    ports.put(address, port);
  }

  Optional<Integer> forwardedPort(NodeId node) {
    return Optional.ofNullable(ports.get(node));
  }

  /** The servers at all addresses. That of an address without a server is down. */
  public List<NodeHandle> servers() {
    return entries.stream().map(Entry::handle).toList();
  }

  public Optional<String> ipOf(NodeId node) {
    return Optional.ofNullable(ips.get(node));
  }

  public boolean contains(NodeId node) {
    return node.index() >= firstIndex;
  }

  /** The machine of an address; a machine itself for any other node. */
  public NodeId machineOf(NodeId node) {
    return contains(node) ? entry(node).machine() : node;
  }

  public String roleOf(NodeId address) {
    return entry(address).role();
  }

  @Nullable NodeHandle handle(NodeId node) {
    return contains(node) ? entry(node).handle() : null;
  }

  private Entry entry(NodeId address) {
    return entries.get(address.index() - firstIndex);
  }

  long estimatedBytes() {
    return entries.size() * 150L;
  }
}

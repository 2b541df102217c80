package dev.skew.world.host;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.Trace;
import dev.skew.world.network.VirtualNetwork;
import dev.skew.world.node.NodeActor;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.node.ServerSoftware;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.function.Consumer;

/**
 * The dependencies of an operating system.
 *
 * @param unit the name of the server's unit and process
 * @param nodes all addresses of the network
 * @param machine takes commands for the server's machine
 */
public record HostSetup(
    NodeId id,
    String unit,
    HostSpec spec,
    Inventory inventory,
    NodeHandle handle,
    ServerSoftware software,
    VirtualNetwork network,
    List<NodeId> nodes,
    EventQueue queue,
    Trace trace,
    Consumer<NodeActor.Command> machine) {

  /** A host with the {@linkplain Inventory#FIXED fixed inventory}. */
  public HostSetup(
      NodeId id,
      String unit,
      HostSpec spec,
      NodeHandle handle,
      ServerSoftware software,
      VirtualNetwork network,
      List<NodeId> nodes,
      EventQueue queue,
      Trace trace,
      Consumer<NodeActor.Command> machine) {
    this(id, unit, spec, Inventory.FIXED, handle, software, network, nodes, queue, trace, machine);
  }
}

package dev.skew.rehearse.scene;

import dev.skew.observe.table.Machine;
import dev.skew.rehearse.monitor.Premises;
import dev.skew.world.node.NodeHandle;
import java.util.ArrayList;
import java.util.List;

/**
 * A snapshot of all servers of a cluster.
 *
 * @param atNanos virtual time
 * @param nodes the nodes, in topology order, without clients
 */
public record Scene(long atNanos, List<SceneNode> nodes, TrafficGraph traffic) {

  public Scene {
    nodes = List.copyOf(nodes);
  }

  /** What monitoring can know of it, which excludes the machines of other organizations. */
  public Scene asMonitored() {
    return new Scene(
        atNanos,
        nodes.stream().filter(each -> !each.isExternal()).map(SceneNode::asMonitored).toList(),
        traffic);
  }

  /** Captures the current state, without traffic. */
  public static Scene of(Premises premises) {
    return of(premises, TrafficGraph.NONE);
  }

  static Scene of(Premises premises, TrafficGraph traffic) {
    List<SceneNode> nodes = new ArrayList<>();
    for (Machine machine : premises.machines()) {
      NodeHandle handle = machine.handle();
      if (handle != null) {
        nodes.add(SceneNode.of(premises, machine, handle));
      }
    }
    return new Scene(premises.nowNanos(), nodes, traffic);
  }
}

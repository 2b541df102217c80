package dev.skew.rehearse.scene;

import dev.skew.observe.table.Machine;
import dev.skew.rehearse.monitor.Premises;
import dev.skew.world.node.NodeHandle;
import java.util.ArrayList;
import java.util.List;

/**
 * All machines of a cluster at one instant.
 *
 * @param atNanos virtual time
 * @param nodes in their order; clients are somebody else's
 */
public record Scene(long atNanos, List<SceneNode> nodes) {

  public Scene {
    nodes = List.copyOf(nodes);
  }

  /** As it is now. */
  public static Scene of(Premises premises) {
    List<SceneNode> nodes = new ArrayList<>();
    for (Machine machine : premises.machines()) {
      NodeHandle handle = machine.handle();
      if (handle != null) {
        nodes.add(SceneNode.of(premises, machine, handle));
      }
    }
    return new Scene(premises.nowNanos(), nodes);
  }
}

package dev.skew.system.kubernetes.node;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.observe.log.LogLine;
import dev.skew.world.topology.NodeId;

/** A container has written a line that is not one of its server's. */
public record PodLogged(NodeId node, String container, LogLine.Level level, String message)
    implements TraceEvent {
  @Override
  public String kind() {
    return "pod-logged";
  }

  @Override
  public void describe(TraceFields fields) {
    fields.put("pod", node.name()).put("container", container).put("message", message);
  }
}

package dev.skew.world.node;

import dev.skew.kernel.Reason;
import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.world.topology.NodeId;

/** A process panicked, as etcd does when it cannot write its log. */
public record ProcessPanicked(NodeId node, String message) implements TraceEvent {

  @Override
  public String kind() {
    return "process-panicked";
  }

  @Override
  public void describe(TraceFields fields) {
    fields.put("node", node.name()).putReason("complaint", Reason.verbatim(message));
  }
}

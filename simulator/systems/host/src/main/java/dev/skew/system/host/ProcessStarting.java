package dev.skew.system.host;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.world.topology.NodeId;

/** The first log line of a process. */
record ProcessStarting(NodeId node) implements TraceEvent {

  @Override
  public String kind() {
    return "process-starting";
  }

  @Override
  public void describe(TraceFields fields) {
    fields.put("node", node.name());
  }
}

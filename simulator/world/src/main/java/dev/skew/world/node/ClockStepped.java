package dev.skew.world.node;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.world.topology.NodeId;

/**
 * A program has stepped a machine's wall clock. Leap seconds, which the kernel handles, are not
 * included.
 *
 * @param program {@code ntpd}, {@code ntpdate} or {@code date}
 * @param byNanos forward if positive
 */
public record ClockStepped(NodeId node, String program, long byNanos) implements TraceEvent {

  @Override
  public String kind() {
    return "clock-stepped";
  }

  @Override
  public void describe(TraceFields fields) {
    fields.put("node", node.name()).put("program", program).put("by-nanos", byNanos);
  }
}

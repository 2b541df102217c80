package dev.skew.world.node;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.world.clock.ChronyMessage;
import dev.skew.world.topology.NodeId;

/**
 * chronyd writes a log line. Its steps are {@link ClockStepped} events.
 *
 * @param source the address and name of the source that it concerns, or empty
 * @param offsetNanos the correction or jump that it reports; positive is forward
 * @param limitNanos the {@code maxchange} that the offset exceeds, or zero
 */
public record ChronydLogged(
    NodeId node, ChronyMessage message, String source, long offsetNanos, long limitNanos)
    implements TraceEvent {

  @Override
  public String kind() {
    return "chronyd-logged";
  }

  @Override
  public void describe(TraceFields fields) {
    fields.put("node", node.name()).put("finding", message.label()).put("source", source);
    fields.put("offset-nanos", offsetNanos).put("limit-nanos", limitNanos);
  }
}

package dev.skew.world.node;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.world.topology.NodeId;

/** The process of a {@link GuestMachine} has ended. */
public record GuestExited(NodeId guest) implements TraceEvent {
  @Override
  public String kind() {
    return "guest-exited";
  }

  @Override
  public void describe(TraceFields fields) {
    fields.put("guest", guest.name());
  }
}

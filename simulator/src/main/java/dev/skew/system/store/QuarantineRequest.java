package dev.skew.system.store;

import dev.skew.kernel.TraceFields;
import dev.skew.world.network.WireMessage;
import dev.skew.world.topology.NodeId;

/** Puts a member of a quorum store into quarantine, or takes it out. */
record QuarantineRequest(long id, NodeId about, boolean isLift, boolean isForced)
    implements WireMessage {

  @Override
  public String kind() {
    return "quarantine-request";
  }

  @Override
  public void describe(TraceFields fields) {
    fields.put("request", id).put("about", about.name());
    fields.put("lift", isLift).put("forced", isForced);
  }

  @Override
  public int sizeBytes() {
    return 120;
  }
}

package dev.skew.system.store;

import dev.skew.kernel.TraceFields;
import dev.skew.world.network.WireMessage;
import dev.skew.world.topology.NodeId;

/** A request to quarantine or release a member of the quorum store. */
record QuarantineRequest(long id, NodeId member, boolean isLift, boolean isForced)
    implements WireMessage {

  @Override
  public String kind() {
    return "quarantine-request";
  }

  @Override
  public void describe(TraceFields fields) {
    fields.put("request", id).put("about", member.name());
    fields.put("lift", isLift).put("forced", isForced);
  }

  @Override
  public int sizeBytes() {
    return 120;
  }
}

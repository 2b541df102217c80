package dev.skew.system.store;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.world.topology.NodeId;
import dev.skew.world.version.Version;

/** A node's process has started with a different version than before. */
record VersionStarted(NodeId node, Version previous, Version version) implements TraceEvent {

  @Override
  public String kind() {
    return "version-started";
  }

  @Override
  public void describe(TraceFields fields) {
    fields.put("node", node.name()).put("former", previous.toString());
    fields.put("version", version.toString());
  }
}

package dev.skew.system.service;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.world.topology.NodeId;
import dev.skew.world.version.Version;
import java.util.List;

/** A change that has reached a running instance. */
sealed interface RolloutEvent extends TraceEvent {
  NodeId node();

  String service();

  record VersionStarted(NodeId node, String service, Version version) implements RolloutEvent {
    @Override
    public String kind() {
      return "service-version-started";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name()).put("service", service).put("version", version.toString());
    }
  }

  /** An instance has read the new values of some variables. */
  record ConfigReloaded(NodeId node, String service, int revision, List<String> variables)
      implements RolloutEvent {
    @Override
    public String kind() {
      return "service-config-reloaded";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name()).put("service", service).put("revision", revision);
      fields.put("variables", String.join(",", variables));
    }
  }
}

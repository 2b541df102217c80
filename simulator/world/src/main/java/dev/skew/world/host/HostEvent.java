package dev.skew.world.host;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.kernel.text.Keyword;
import dev.skew.world.topology.NodeId;

/** An event reported by the kernel or the service manager of a host. */
public sealed interface HostEvent extends TraceEvent {

  NodeId node();

  /** A resource of which a host can run out. */
  enum Resource implements Keyword {
    DISK_SPACE,
    INODES,
    SYSTEM_FILES,
    SERVER_FILES,
    CONNTRACK
  }

  /** A resource ran out. */
  record Exhausted(NodeId node, Resource resource) implements HostEvent {
    @Override
    public String kind() {
      return "resource-exhausted";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name()).put("resource", resource.label());
    }
  }

  /** The OOM killer ended the largest process. */
  record OomKilled(NodeId node, String process, int pid, long residentBytes) implements HostEvent {
    @Override
    public String kind() {
      return "oom-killed";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name()).put("process", process).put("resident-bytes", residentBytes);
    }
  }

  /** The unit of a process other than the server started or stopped. */
  record UnitChanged(NodeId node, String unit, boolean isStarted) implements HostEvent {
    @Override
    public String kind() {
      return isStarted ? "unit-started" : "unit-stopped";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name()).put("unit", unit);
    }
  }

  /** The interface began to see damaged frames. */
  record LinkErrors(NodeId node) implements HostEvent {
    @Override
    public String kind() {
      return "link-errors";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name());
    }
  }
}

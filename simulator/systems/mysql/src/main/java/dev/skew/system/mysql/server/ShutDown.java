package dev.skew.system.mysql.server;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.observe.log.LogLine;
import dev.skew.world.topology.NodeId;

/** A server has shut down cleanly, so its next start needs no crash recovery. */
public record ShutDown(NodeId node) implements TraceEvent {

  @Override
  public String kind() {
    return "mysql-shut-down";
  }

  @Override
  public void describe(TraceFields fields) {
    fields.put("node", node.name());
  }

  public LogLine line() {
    return new LogLine(node, LogLine.Level.INFO, "mysqld", "shutdown complete", this);
  }
}

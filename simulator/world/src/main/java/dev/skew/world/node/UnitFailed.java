package dev.skew.world.node;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.world.topology.NodeId;

/**
 * A server process failed under a unit that restarts on failure.
 *
 * @param restartNanos the time until the restart; negative if the restart limit is reached
 */
public record UnitFailed(NodeId node, ServiceUnit.Exit result, int restarts, long restartNanos)
    implements TraceEvent {
  @Override
  public String kind() {
    return "unit-failed";
  }

  @Override
  public void describe(TraceFields fields) {
    fields
        .put("node", node.name())
        .put("result", result.label())
        .put("restarts", restarts)
        .put("restart-nanos", restartNanos);
  }
}

package dev.skew.system.postgres.engine;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.world.topology.NodeId;

/**
 * A log line of a program on a database host. PostgreSQL's messages start with their severity.
 *
 * @param program {@code postgres}, {@code patroni} or {@code pgbouncer}
 * @param pid the process ID of a backend or the postmaster; 0 for the other programs
 */
public record ProgramLog(NodeId node, String program, Level level, int pid, String message)
    implements TraceEvent {

  @Override
  public String kind() {
    return "postgres-logged";
  }

  @Override
  public void describe(TraceFields fields) {
    fields.put("node", node.name()).put("program", program).put("pid", pid);
    fields.put("message", message);
  }
}

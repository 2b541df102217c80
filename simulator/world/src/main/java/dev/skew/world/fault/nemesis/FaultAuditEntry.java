package dev.skew.world.fault.nemesis;

import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * An entry of the nemesis's own log, which an audit compares with the trace.
 *
 * @param entry the timeline entry's name, or the operator's command id
 * @param nodes the affected nodes; empty if the command was rejected
 */
public record FaultAuditEntry(
    long atNanos, Kind kind, String entry, String command, List<NodeId> nodes) {

  public enum Kind {
    INJECTED,
    CLEARED,
    REJECTED
  }

  public FaultAuditEntry {
    nodes = List.copyOf(nodes);
  }

  /** The entry that corresponds to a trace event; empty for an action's result. */
  public static Optional<FaultAuditEntry> fromTrace(long atNanos, FaultEvent event) {
    if (event instanceof FaultEvent.Injected injected) {
      return of(atNanos, Kind.INJECTED, event, injected.nodes());
    }
    if (event instanceof FaultEvent.Cleared cleared) {
      return of(atNanos, Kind.CLEARED, event, cleared.nodes());
    }
    if (event instanceof FaultEvent.Refused) {
      return of(atNanos, Kind.REJECTED, event, List.of());
    }
    return Optional.empty();
  }

  private static Optional<FaultAuditEntry> of(
      long atNanos, Kind kind, FaultEvent event, List<NodeId> nodes) {
    return Optional.of(new FaultAuditEntry(atNanos, kind, event.entry(), event.line(), nodes));
  }
}

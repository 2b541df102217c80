package dev.skew.rehearse.drill;

import dev.skew.kernel.SimTime;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.topology.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Remembers when the responders last acted on one store, and whether a fault has come since. */
final class StoreActions {

  /** Long enough for the lease of a stopped leader to expire, and for its successor to start. */
  private static final long EFFECT_NANOS = SimTime.MINUTE;

  private final List<NodeId> servers;

  /** The time of the last action on each server, since the last fault. */
  private final Map<NodeId, Long> actionNanos = new HashMap<>(); // never iterated

  private boolean hasActed;

  StoreActions(List<NodeId> servers) {
    this.servers = servers;
  }

  /** A command without nodes, such as a switchover, can concern any server. */
  List<NodeId> targetsOf(FaultEvent.Injected command) {
    return command.nodes().isEmpty()
        ? servers
        : servers.stream().filter(command.nodes()::contains).toList();
  }

  void onAction(long atNanos, FaultEvent.Injected action) {
    targetsOf(action).forEach(server -> actionNanos.put(server, atNanos));
    hasActed |= hasActedSinceFault();
  }

  void onFault() {
    actionNanos.clear();
  }

  boolean hasActed() {
    return hasActed;
  }

  boolean hasActedSinceFault() {
    return !actionNanos.isEmpty();
  }

  /** Whether a change of the store at this time is attributed to an action. */
  boolean explainChange(long atNanos) {
    return servers.stream().anyMatch(server -> explainChange(server, atNanos));
  }

  /** Whether a change of one server at this time is attributed to an action. */
  boolean explainChange(NodeId server, long atNanos) {
    Long lastNanos = actionNanos.get(server);
    return lastNanos != null && atNanos - lastNanos <= EFFECT_NANOS;
  }
}

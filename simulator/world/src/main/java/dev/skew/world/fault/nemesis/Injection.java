package dev.skew.world.fault.nemesis;

import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.TimeFault;
import dev.skew.world.topology.NodeId;
import java.util.List;

/**
 * An active fault.
 *
 * @param number the number, in the order of injection, unique within the run
 * @param entry the timeline entry's name, or the operator's command id
 * @param nodes the selected nodes, in the order of {@link NodeId}
 */
public record Injection(
    long number, String entry, FaultCommand command, List<NodeId> nodes, long sinceNanos) {

  public Injection {
    nodes = List.copyOf(nodes);
  }

  /** Whether it is disruptive; turning NTP on is active but harmless. */
  boolean isDisruptive() {
    return !(command.fault() instanceof TimeFault.Ntp ntp && ntp.state() == TimeFault.NtpState.ON);
  }

  Injection withNodes(List<NodeId> remaining) {
    return new Injection(number, entry, command, remaining, sinceNanos);
  }
}

package dev.skew.rehearse.lever;

import dev.skew.rehearse.scenario.Topology;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultCommand;
import java.util.List;

/**
 * A component that a fault reaches.
 *
 * @param component a service, a program in pods, or a role
 * @param nodes the machines that the command can select; empty if it names the component, or
 *     reaches it through another
 * @param via the dependency through which the fault arrives; empty at the origin
 * @param origin the component at which the fault begins
 */
public record FaultHit(
    String component,
    Strain strain,
    FaultCommand command,
    List<Topology.Node> nodes,
    String via,
    String origin) {
  public FaultHit {
    nodes = List.copyOf(nodes);
  }

  /** The component that a command names. */
  public static FaultHit at(String component, Strain strain, FaultCommand command) {
    return new FaultHit(component, strain, command, List.of(), "", component);
  }

  /** The same hit on a program that runs on these machines. */
  public FaultHit onGuest(String program) {
    return new FaultHit(program, strain, command, nodes, "", program);
  }

  /** The hit on a component that depends on this one. */
  public FaultHit passedTo(String dependent) {
    return new FaultHit(dependent, strain, command, List.of(), component, origin);
  }

  public Fault fault() {
    return command.fault();
  }

  public boolean isDirect() {
    return via.isEmpty();
  }

  /** Whether the fault begins here, and this is the given component. */
  public boolean beginsAt(String name) {
    return isDirect() && component.equals(name);
  }
}

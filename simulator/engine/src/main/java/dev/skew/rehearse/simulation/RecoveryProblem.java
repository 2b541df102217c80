package dev.skew.rehearse.simulation;

import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.topology.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * One reason why an incident is not resolved.
 *
 * @param nodes the names of the affected nodes, if any
 * @param text a clause for the debrief, such as "etcd-0 is powered off"
 * @param cause the fault class that directly causes it, if any
 */
public record RecoveryProblem(
    Kind kind, List<String> nodes, String text, Optional<FaultClass> cause) {

  /** The type of problem. */
  public enum Kind {
    /** A server is down or does not do its job. Restarting it is a reasonable step. */
    SERVER,
    /** A fault is active, or its effect on data, clocks or redundancy remains. */
    STATE,
    /** A mitigation has not been lifted. */
    MEASURE
  }

  public RecoveryProblem {
    nodes = List.copyOf(nodes);
  }

  /** A server that is not healthy; the text follows its name. */
  public static RecoveryProblem server(NodeId node, String text) {
    return of(Kind.SERVER, List.of(node), node.name() + " " + text);
  }

  public static RecoveryProblem state(String text) {
    return of(Kind.STATE, List.of(), text);
  }

  public static RecoveryProblem measure(String text) {
    return of(Kind.MEASURE, List.of(), text);
  }

  public static RecoveryProblem of(Kind kind, Collection<NodeId> nodes, String text) {
    return new RecoveryProblem(
        kind, nodes.stream().map(NodeId::name).toList(), text, Optional.empty());
  }

  public RecoveryProblem causedBy(FaultClass fault) {
    return new RecoveryProblem(kind, nodes, text, Optional.of(fault));
  }
}

package dev.skew.rehearse.drill;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Problem;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.function.Predicate;

/** Decides whether the incident gives a reason for an action. */
final class Relevance {

  private static final List<FaultClass> NETWORK =
      List.of(
          FaultClass.PARTITION,
          FaultClass.DELAY,
          FaultClass.LOSS,
          FaultClass.DUPLICATES,
          FaultClass.REORDERING);

  private final Cluster cluster;
  private final Incidents incidents;
  private final Inspector inspector;

  Relevance(Cluster cluster, Incidents incidents, Inspector inspector) {
    this.cluster = cluster;
    this.incidents = incidents;
    this.inspector = inspector;
  }

  /**
   * An action on a host, its network or its clock needs a fault of that kind on that host. Any
   * other needs a fault in the same system, because repairs involve healthy members.
   */
  boolean isRelevant(FaultEvent.Injected action, List<Problem> problems) {
    Predicate<NodeId> hasReason =
        switch (FaultTypes.of(action.command().fault()).verb().group()) {
          case "network", "firewall", "qdisc" -> node -> isTouched(node, NETWORK::contains);
          case "time" -> node -> isTouched(node, FaultClass.CLOCK::equals);
          case "host" -> node -> isTouched(node, what -> true);
          default -> this::isInAffectedSystem;
        };
    return action.nodes().isEmpty()
        || action.nodes().stream()
            .anyMatch(node -> hasReason.test(node) || has(node, Problem.Kind.MEASURE, problems));
  }

  /**
   * Whether a server is unhealthy, or a restart may apply a change that a fault of its whole system
   * calls for. A fault of its network leaves the server itself healthy, and so does one of its
   * clock unless the process remembers the wrong time.
   *
   * @param wasChanged whether an earlier action has applied to it
   */
  boolean mayRestart(NodeId node, List<Problem> problems, boolean wasChanged) {
    return has(node, Problem.Kind.SERVER, problems)
        || incidents.all().stream()
            .filter(each -> !NETWORK.contains(each.what()))
            .filter(
                each -> !each.what().equals(FaultClass.CLOCK) || inspector.remembersWrongTime(node))
            .filter(each -> !Incident.TOLERABLE.contains(each.what()))
            .anyMatch(
                each -> each.selects(node.name()) || (wasChanged && each.touches(node.name())));
  }

  /** Whether a rollout, which restarts healthy servers, has a reason. */
  boolean hasBadRelease() {
    return incidents.all().stream().anyMatch(each -> each.what().equals(FaultClass.VERSIONS));
  }

  private static boolean has(NodeId node, Problem.Kind kind, List<Problem> problems) {
    return problems.stream()
        .anyMatch(each -> each.kind() == kind && each.nodes().contains(node.name()));
  }

  private boolean isTouched(NodeId node, Predicate<FaultClass> isOfKind) {
    return incidents.all().stream()
        .anyMatch(each -> isOfKind.test(each.what()) && each.touches(node.name()));
  }

  private boolean isInAffectedSystem(NodeId node) {
    return cluster.withRole(cluster.members().get(node.index()).role()).stream()
        .anyMatch(peer -> isTouched(peer, what -> true));
  }
}

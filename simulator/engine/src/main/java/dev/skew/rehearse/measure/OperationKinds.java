package dev.skew.rehearse.measure;

import dev.skew.rehearse.meter.OperationMeters;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.List;

/** Sorts users' operations into reads and writes, and into failed and unknown ones. */
final class OperationKinds {

  private final Cluster cluster;

  /** The systems that have a say; none in a frozen model. */
  private final List<Deployment> systems;

  private final List<String> rolesWithoutKinds;

  OperationKinds(Cluster cluster) {
    this.cluster = cluster;
    this.systems =
        ModelFeature.UNIFORM_MEASURES.isIn(cluster.scenario().model())
            ? cluster.deployments()
            : List.of();
    this.rolesWithoutKinds =
        systems.stream()
            .filter(each -> !each.hasReadsAndWrites())
            .map(each -> each.system().name())
            .toList();
  }

  boolean isRead(Invocation invocation) {
    return !OperationMeters.isWrite(invocation) && hasKind(invocation);
  }

  boolean isWrite(Invocation invocation) {
    return OperationMeters.isWrite(invocation) && hasKind(invocation);
  }

  private boolean hasKind(Invocation invocation) {
    return rolesWithoutKinds.isEmpty()
        || !rolesWithoutKinds.contains(cluster.roleOf(invocation.node()));
  }

  /** The outcome for the user, to whom an error status is a failure even if it had an effect. */
  Outcome outcomeOf(Invocation invocation, Completion completion) {
    if (completion.outcome() == Outcome.UNKNOWN) {
      String role = cluster.roleOf(invocation.node());
      for (Deployment each : systems) {
        if (each.system().name().equals(role) && each.isErrorStatus(completion)) {
          return Outcome.FAILED;
        }
      }
    }
    return completion.outcome();
  }
}

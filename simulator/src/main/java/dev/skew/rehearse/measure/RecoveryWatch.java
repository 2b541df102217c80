package dev.skew.rehearse.measure;

import dev.skew.kernel.Trace;
import dev.skew.kernel.TraceEvent;
import dev.skew.rehearse.meter.HealthCheck;
import dev.skew.rehearse.monitor.RemedyDesk;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.fault.FaultTargets;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.kv.Outcome;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Follows how long the cluster takes to be well again after faults: one leader known to all, writes
 * acknowledged again, no key that differs between live replicas. What an operator does against a
 * fault is none; it is remembered whether it was needed.
 */
public final class RecoveryWatch {

  private final Cluster cluster;
  private final BooleanSupplier faultInForce;
  private final StormWatch storm;
  private final Set<NodeId> served = new HashSet<>();
  private final RecoveryTime health = new RecoveryTime();
  private final RecoveryTime convergence = new RecoveryTime();
  private boolean helped;
  private boolean asked;
  private boolean answered; // since a fault began or ended

  /**
   * @param faultInForce asked when one begins, before it does
   */
  RecoveryWatch(Cluster cluster, BooleanSupplier faultInForce) {
    this.cluster = cluster;
    this.faultInForce = faultInForce;
    this.storm = new StormWatch(cluster);
  }

  StormWatch storm() {
    return storm;
  }

  void listenTo(Trace trace) {
    trace.listen(this::onTrace, List.of(FaultEvent.Injected.class, FaultEvent.Cleared.class));
  }

  /** When a fault began or ended last; negative before the first. */
  public long lastFaultNanos() {
    return health.changedNanos();
  }

  void onTrace(long atNanos, TraceEvent event) {
    boolean ends = event instanceof FaultEvent.Cleared;
    FaultEvent fault = (FaultEvent) event;
    if (fault.command().fault().isOperatorAct()) {
      helped |=
          !ends
              && !fault.command().fault().isTelemetryOnly()
              && !isAllWell()
              && !RemedyDesk.hasDone(fault);
      return;
    }
    boolean wasInForce = ends || faultInForce.getAsBoolean();
    health.onChange(atNanos, ends, wasInForce);
    convergence.onChange(atNanos, ends, wasInForce);
    storm.onFault(atNanos, ends, wasInForce);
    served.clear();
    answered = false;
  }

  void onCompleted(Invocation invocation, Completion completion) {
    asked = true;
    if (completion.outcome() == Outcome.OK && invocation.invokedNanos() >= health.changedNanos()) {
      answered = true;
      if (invocation.operation().isWrite()) {
        served.add(invocation.node());
      }
    }
  }

  void onSample(long atNanos) {
    if (health.isOver() && convergence.isOver()) {
      return;
    }
    if (cluster.allSystems(HealthCheck::isConverged)) {
      convergence.onWell(atNanos);
      if (cluster.allSystems(HealthCheck::hasLeader)
          && isServed()
          && cluster.allSystems(system -> system.isHealthy(atNanos))) {
        health.onWell(atNanos);
      }
    }
  }

  /** The longest time until all was well again, in seconds; infinite while it is not. */
  double recoverySeconds() {
    return Math.max(health.seconds(), storm.isConcerned() ? storm.seconds() : 0);
  }

  /** The longest time until all replicas were equal again, in seconds; infinite while not. */
  double convergenceSeconds() {
    return convergence.seconds();
  }

  /** How the world came back: its stores, and the requests to its services. */
  Criteria.Recovery recovery(long atNanos) {
    return new Criteria.Recovery(
        lastFaultNanos() >= 0,
        faultInForce.getAsBoolean(),
        recoverySeconds(),
        health.isOver() ? storm.unwellSeconds(atNanos) : health.unwellSeconds(atNanos),
        helped);
  }

  private boolean isAllWell() {
    return health.isOver() && (storm.isOver() || !storm.isConcerned());
  }

  /**
   * Clients get answers. Every live node that anybody writes to has acknowledged a write since; and
   * where those are down that were written to, another of their role has.
   */
  private boolean isServed() {
    if (asked && !answered) {
      return false;
    }
    Set<String> missing = new HashSet<>();
    Set<String> present = new HashSet<>();
    for (FaultTargets.Member member : cluster.members()) {
      NodeId node = member.id();
      NodeHandle handle = cluster.handle(node);
      if (served.contains(node)) {
        present.add(member.role());
      } else if (cluster.writtenNodes().contains(node)) {
        if (handle != null && handle.isUp() && !isExcused(node)) {
          return false;
        }
        missing.add(member.role());
      }
    }
    return present.containsAll(missing);
  }

  /** Nobody asks it for writes any more: a primary that is a replica now, or who was excluded. */
  private boolean isExcused(NodeId node) {
    return cluster.isCordoned(node) || !cluster.allSystems(system -> !system.isExcused(node));
  }
}

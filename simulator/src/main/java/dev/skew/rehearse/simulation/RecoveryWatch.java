package dev.skew.rehearse.simulation;

import dev.skew.kernel.Trace;
import dev.skew.kernel.TraceEvent;
import dev.skew.world.fault.FaultEvent;
import dev.skew.world.fault.FaultTargets;
import dev.skew.world.kv.Outcome;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Follows how long the cluster takes to be well again after faults: one leader known to all, writes
 * acknowledged again, no key that differs between live replicas. What an operator does against a
 * fault is none; it is remembered whether it was needed.
 */
final class RecoveryWatch {

  private final Cluster cluster;
  private final BooleanSupplier faultInForce;
  private final StormWatch storm;
  private final Set<NodeId> served = new HashSet<>();
  private final RecoveryTime health = new RecoveryTime();
  private final RecoveryTime convergence = new RecoveryTime();
  private @Nullable String divergentKey;
  private boolean helped;
  private boolean asked;
  private boolean answered; // since a fault began or ended

  /**
   * @param faultInForce asked when one begins, before it does
   * @param storm told of faults, too
   */
  RecoveryWatch(Cluster cluster, BooleanSupplier faultInForce, StormWatch storm) {
    this.cluster = cluster;
    this.faultInForce = faultInForce;
    this.storm = storm;
  }

  void listenTo(Trace trace) {
    trace.listen(this::onTrace, List.of(FaultEvent.Injected.class, FaultEvent.Cleared.class));
  }

  /** When a fault began or ended last; negative before the first. */
  long lastFaultNanos() {
    return health.changedNanos();
  }

  void onTrace(long atNanos, TraceEvent event) {
    boolean ends = event instanceof FaultEvent.Cleared;
    FaultEvent fault = (FaultEvent) event;
    if (fault.command().fault().isOperatorAct()) {
      helped |= !ends && !isAllWell() && !RemedyDesk.hasDone(fault);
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
    StoreObservation store = cluster.store();
    if (store == null || isConverged(store)) {
      convergence.onWell(atNanos);
      if (isLed(cluster.consensus()) && isServed() && isReplicated(atNanos)) {
        health.onWell(atNanos);
      }
    }
  }

  /** The key that differed a second ago usually still does, which saves a scan of all keys. */
  private boolean isConverged(StoreObservation store) {
    if (divergentKey == null || !StoreMeters.isDivergent(store, divergentKey)) {
      divergentKey =
          store.keys().stream()
              .filter(key -> StoreMeters.isDivergent(store, key))
              .findFirst()
              .orElse(null);
    }
    return divergentKey == null;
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

  /** One leader, and every live member follows it; there is one where there are members. */
  static boolean isLed(EtcdObservation view) {
    @Nullable NodeId leader = null;
    for (NodeId member : view.members()) {
      if (!view.isUp(member)) {
        continue;
      }
      NodeId known = view.state(member).leader();
      if (known == null || (leader != null && !leader.equals(known))) {
        return false;
      }
      leader = known;
    }
    return leader != null || view.members().isEmpty();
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

  private boolean isReplicated(long atNanos) {
    ReplicationObservation replication = cluster.replication();
    return replication == null || replication.isWell(atNanos);
  }

  /** Nobody asks it for writes any more: a primary that is a replica now, or who was excluded. */
  private boolean isExcused(NodeId node) {
    StoreObservation store = cluster.store();
    ReplicationObservation replication = cluster.replication();
    return cluster.isCordoned(node)
        || (store != null && store.isQuarantined(node))
        || (replication != null && replication.replicas().contains(node));
  }
}

package dev.skew.rehearse.drill;

import dev.skew.rehearse.measure.HealthSampler;
import dev.skew.rehearse.meter.OngoingLoss;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.RecoveryProblem;
import dev.skew.world.check.LostWrite;
import dev.skew.world.fault.TimeFault;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.topology.NodeId;
import java.util.List;

/** Tells why a store discards new writes in favor of earlier ones with a later timestamp. */
final class WrongStamps {

  /** Faults of these classes can give a write a wrong timestamp. */
  private static final List<FaultClass> SUSPECTS =
      List.of(FaultClass.CLOCK, FaultClass.LIAR, FaultClass.VERSIONS);

  private final Cluster cluster;
  private final DrillIncidents incidents;
  private final JudgedStore store;
  private final ClockCheck clocks;
  private final List<NodeId> clients;
  private final OngoingLoss beforeFaults = new OngoingLoss();

  private boolean hadFault;
  private boolean isChronic;
  private boolean isSetByResponders;
  private boolean isRepaired;
  private long unrepairedNanos;

  WrongStamps(Cluster cluster, DrillIncidents incidents, JudgedStore store) {
    this.cluster = cluster;
    this.incidents = incidents;
    this.store = store;
    this.clocks = new ClockCheck(cluster);
    this.clients = cluster.withRole(Topology.CLIENT);
  }

  void onFault(long atNanos) {
    isChronic |= !hadFault && beforeFaults.isLosing(atNanos);
    hadFault = true;
    isSetByResponders = false;
    isRepaired = false;
  }

  /** Must be called before the action takes effect. */
  void onAction(long atNanos, FaultEvent.Injected action) {
    if (action.command().fault() instanceof TimeFault.Jump jump) {
      isSetByResponders |=
          action.nodes().stream()
              .filter(node -> store.servers().contains(node) || clients.contains(node))
              .anyMatch(node -> worsensClock(jump, node, atNanos));
    }
  }

  private boolean worsensClock(TimeFault.Jump jump, NodeId node, long atNanos) {
    long offsetNanos = cluster.clocks().of(node).offsetNanos(atNanos);
    return Math.abs(offsetNanos + jump.by().toNanos())
        >= Math.abs(offsetNanos) + HealthSampler.SKEWED_NANOS;
  }

  void onSecond(long atNanos, List<RecoveryProblem> problems) {
    isRepaired =
        problems.stream().flatMap(each -> each.cause().stream()).noneMatch(SUSPECTS::contains)
            && clients.stream().noneMatch(client -> hasWrongClock(client, atNanos));
    unrepairedNanos = isRepaired ? unrepairedNanos : atNanos;
  }

  private boolean hasWrongClock(NodeId client, long atNanos) {
    return incidents.anyAffects(FaultClass.CLOCK, client.name())
        && !clocks.problems(client, /* isAffected= */ true, atNanos).isEmpty();
  }

  Blame onDiscarded(LostWrite loss) {
    if (!hadFault) {
      beforeFaults.onLost(loss);
    }
    if (isSetByResponders) {
      return Blame.of(LossReason.WRONG_CLOCK);
    }
    if (isChronic || incidents.all().stream().noneMatch(WrongStamps::isSuspect)) {
      return Blame.of(LossReason.UNRELATED);
    }
    return isRepaired
        ? Blame.ifPrompt(LossReason.AFTEREFFECT, unrepairedNanos)
        : Blame.ifPrompt(LossReason.FAULT, loss.atNanos());
  }

  private static boolean isSuspect(DrillIncident incident) {
    return SUSPECTS.contains(incident.faultClass());
  }
}

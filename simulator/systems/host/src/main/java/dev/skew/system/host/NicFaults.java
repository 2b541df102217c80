package dev.skew.system.host;

import static dev.skew.world.fault.spi.FaultType.Layer.MACHINE;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.host.tools.HostAction.ResetNic;
import dev.skew.world.fault.Direction;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultTargets;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.Reach;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.host.HostEvent;
import dev.skew.world.topology.NodeId;
import java.util.List;

/** A bad link at a host's network interface, and the reset that renegotiates it. */
final class NicFaults {

  record Errors(double probability) implements Fault {
    Errors {
      if (!(probability > 0 && probability <= 0.9)) {
        throw new IllegalArgumentException(
            "probability must be above 0 and at most 90%; use chaos network partition for a dead link");
      }
    }
  }

  static final List<FaultType<?>> ALL =
      List.of(
          FaultType.on(MACHINE, "host", "nic-errors", Errors.class)
              .with(
                  Flag.probability("probability", 0.05, "share of frames that are lost"),
                  Errors::probability)
              .makeRecord("lose frames in both directions, counted as interface errors")
              .phrase("lose {probability} of the frames at the network interface")
              .refuse(NodeFaults::refuseClients)
              .apply(NicFaults::apply)
              .undo(NicFaults::updateCounting),
          FaultType.on(MACHINE, "host", "reset-nic", ResetNic.class)
              .atOnce()
              .makeRecord("reset the network interface, which ends its errors")
              .refuse(NodeFaults::refuseClients)
              .apply(NicFaults::reset));

  private NicFaults() {}

  private static void apply(ActiveFault<Errors> active) {
    FaultTargets targets = active.targets();
    List<NodeId> all = targets.members().stream().map(FaultTargets.Member::id).toList();
    NetworkFault loss =
        new NetworkFault.Loss(
            active.fault().probability(),
            0,
            1,
            new Reach(Direction.BOTH, NodeSelector.REST, /* clients= */ false));
    active.onEnd(targets.impair(loss, new FaultTargets.Links(active.nodes(), all, true))::mend);
    updateCounting(active);
    active
        .nodes()
        .forEach(node -> active.get(Cluster.class).trace().record(new HostEvent.LinkErrors(node)));
  }

  private static void updateCounting(ActiveFault<Errors> active) {
    for (NodeId node : active.nodes()) {
      count(active, node);
    }
  }

  private static void count(ActiveFault<?> active, NodeId node) {
    double passing = 1;
    for (Errors each : active.activeOn(node, Errors.class)) {
      passing *= 1 - each.probability();
    }
    HostFaults.host(active, node).network().setErrorRatio(1 - passing);
  }

  private static void reset(ActiveFault<ResetNic> reset) {
    reset.active(Errors.class).forEach(fault -> NodeFaults.repair(fault, reset));
    reset.nodes().forEach(node -> count(reset, node));
  }
}

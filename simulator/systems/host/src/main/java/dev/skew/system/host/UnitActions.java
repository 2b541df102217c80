package dev.skew.system.host;

import static dev.skew.world.fault.spi.FaultType.Layer.MACHINE;

import dev.skew.kernel.Reason;
import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.UnitAct;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.node.NodeActor;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The commands that {@code systemctl}, {@code kill}, {@code reboot} and pod deletion record. */
final class UnitActions {

  /** systemd's {@code TimeoutStopSec}, after which it sends SIGKILL. */
  private static final long STOP_TIMEOUT_NANOS = 90 * SimTime.SECOND;

  private static final Duration REBOOT = Duration.ofSeconds(45);
  private static final long STAY_DOWN = -1;

  private static final Flag<UnitAct.Signal> SIGNAL =
      Flag.choice("signal", UnitAct.Signal.values(), UnitAct.Signal.TERM, "signal to send");

  static final List<FaultType<?>> ALL =
      List.of(
          FaultType.of("unit", "start", UnitAct.Start.class)
              .atOnce()
              .makeRecord("start the server on a running machine")
              .refuse(UnitActions::refuseStart)
              .apply(active -> active.nodes().forEach(node -> start(active, node))),
          FaultType.of("unit", "stop", UnitAct.Stop.class)
              .makeRecord("stop the server until it is started")
              .refuse(UnitActions::refuse)
              .apply(active -> active.nodes().forEach(node -> terminate(active, node, STAY_DOWN)))
              .undo(NodeFaults::restartAfterFault),
          FaultType.of("unit", "restart", UnitAct.Restart.class)
              .atOnce()
              .makeRecord("restart the server on a running machine")
              .refuse(UnitActions::refuseStart)
              .apply(active -> active.nodes().forEach(node -> restart(active, node))),
          FaultType.of("unit", "kill", UnitAct.Kill.class)
              .atOnce()
              .with(SIGNAL, UnitAct.Kill::signal)
              .makeRecord("send a signal to the server")
              .phrase("send the signal {signal} to the server")
              .refuse(active -> refuse(active).or(() -> refuseStopped(active)))
              .apply(active -> active.nodes().forEach(node -> signal(active, node))),
          FaultType.of("unit", "reset-failed", UnitAct.ResetFailed.class)
              .atOnce()
              .makeRecord("mark a failed server as inactive")
              .refuse(UnitActions::refuse)
              .apply(
                  active ->
                      active.nodes().forEach(node -> server(active, node).unit().resetFailed())),
          FaultType.on(MACHINE, "host", "reboot", UnitAct.Reboot.class)
              .atOnce()
              .makeRecord("reboot a running machine, which takes 45s")
              .refuse(UnitActions::refuse)
              .apply(UnitActions::reboot)
              .undo(NodeFaults::restartAfterFault));

  private UnitActions() {}

  static Optional<Reason> refuse(ActiveFault<?> active) {
    return NodeFaults.refuseFirst(active, active::isMachineDown, HostReason.MACHINE_DOWN::with);
  }

  private static Optional<Reason> refuseStart(ActiveFault<?> active) {
    return refuse(active)
        .or(
            () ->
                NodeFaults.refuseFirst(
                    active,
                    node -> server(active, node).unit().isMasked(),
                    HostReason.UNIT_MASKED::with));
  }

  private static Optional<Reason> refuseStopped(ActiveFault<?> active) {
    return NodeFaults.refuseFirst(
        active, node -> !server(active, node).isUp(), HostReason.NOT_RUNNING::with);
  }

  private static void start(ActiveFault<?> active, NodeId node) {
    if (active.isStopped(node)) {
      kill(active, node); // it may still be shutting down
    }
    NodeFaults.releaseHolds(active, List.of(node));
    active.targets().restart(node);
  }

  private static void restart(ActiveFault<?> active, NodeId node) {
    if (server(active, node).isDown() || active.isStopped(node)) {
      start(active, node);
    } else {
      terminate(active, node, UnitAct.RESTART_DELAY.toNanos());
    }
  }

  private static void signal(ActiveFault<UnitAct.Kill> active, NodeId node) {
    Cluster cluster = active.get(Cluster.class);
    UnitAct.Signal signal = active.fault().signal();
    if (signal == UnitAct.Signal.TERM) {
      // A clean exit is not a failure, so the unit does not restart the server.
      cluster.tell(node, new NodeActor.Terminate(STAY_DOWN));
    } else {
      releasePauses(active, node);
      // A system can have a fault of its own that stops one of its programs.
      active.active(Fault.class).stream()
          .filter(each -> signal == UnitAct.Signal.CONT && each.nodes().contains(node))
          .filter(each -> FaultTypes.classify(each.fault()).contains(FaultClass.PAUSE))
          .forEach(each -> each.endOn(List.of(node)));
      cluster.tell(
          node, signal == UnitAct.Signal.KILL ? new NodeActor.Kill() : new NodeActor.Resume());
    }
  }

  /** Sends SIGCONT and SIGTERM as systemd does, and SIGKILL if the process does not exit. */
  private static void terminate(ActiveFault<?> active, NodeId node, long restartNanos) {
    Cluster cluster = active.get(Cluster.class);
    NodeHandle server = server(active, node);
    releasePauses(active, node);
    Runnable force =
        () -> {
          kill(active, node);
          if (restartNanos != STAY_DOWN) {
            active.restartUnlessHeld(node);
          }
        };
    if (!server.isUp()) {
      force.run();
      return;
    }
    int incarnation = server.life();
    active.targets().resume(node);
    cluster.tell(node, new NodeActor.Terminate(restartNanos));
    cluster
        .queue()
        .schedule(
            cluster.queue().nowNanos() + STOP_TIMEOUT_NANOS,
            payload -> {
              if (server.life() == incarnation) {
                force.run();
              }
            },
            null);
  }

  private static void reboot(ActiveFault<UnitAct.Reboot> active) {
    for (NodeId node : active.nodes()) {
      releasePauses(active, node);
      NodeFaults.releaseHolds(active, List.of(node));
      // The kernel flushes the process's pending writes before the power goes off.
      kill(active, node);
      active.targets().crash(node, NodeFault.CrashKind.POWER);
      // Rules and queueing disciplines exist only in the kernel's memory.
      HostFaults.host(active, node).firewall().removeIf(rule -> true);
      HostFaults.host(active, node).qdisc().delete();
    }
    active.keep(active.nodes(), REBOOT);
  }

  private static void kill(ActiveFault<?> active, NodeId node) {
    server(active, node).unit().requestStop();
    active.targets().crash(node, NodeFault.CrashKind.KILL);
  }

  private static void releasePauses(ActiveFault<?> active, NodeId node) {
    active.active(NodeFault.Pause.class).forEach(each -> each.release(List.of(node)));
  }

  private static NodeHandle server(ActiveFault<?> active, NodeId node) {
    return HostFaults.host(active, node).server();
  }
}

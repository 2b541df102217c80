package dev.skew.system.host;

import dev.skew.kernel.Horizon;
import dev.skew.kernel.Reason;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.FaultTargets;
import dev.skew.world.fault.FaultTargets.DiskState;
import dev.skew.world.fault.FaultTargets.Member;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.NodeFault.Crash;
import dev.skew.world.fault.NodeFault.Disk;
import dev.skew.world.fault.NodeFault.Pause;
import dev.skew.world.fault.NodeFault.Restart;
import dev.skew.world.fault.NodeFault.Slow;
import dev.skew.world.fault.Refusal;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.fault.spi.SearchEntry;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The {@code chaos node} commands that affect a process, its CPU or its disk. */
final class NodeFaults {

  private static final Flag<NodeFault.CrashKind> CRASH_KIND =
      Flag.choice(
          "kind",
          NodeFault.CrashKind.values(),
          NodeFault.CrashKind.POWER,
          "data left on disk: all writes, synced writes only, or a torn last record");
  private static final Flag<NodeFault.DiskTrouble> FAILURE_MODE =
      Flag.choice(
          "fault",
          NodeFault.DiskTrouble.values(),
          null,
          "failure mode: slow syncs, blocked writes or rejected writes");
  private static final Flag<Duration> SYNC_LATENCY =
      Flag.duration("latency", Duration.ZERO, "latency added to each sync, with --fault slow");

  static final List<FaultType<?>> ALL =
      List.of(
          FaultType.of("node", "crash", Crash.class)
              .with(CRASH_KIND, Crash::kind)
              .makeRecord("crash nodes; they restart when the fault ends")
              .phrase("cut the power")
              .phraseIf("--kind kill", "kill the server process")
              .phraseIf("--kind torn", "cut the power in the middle of a write")
              .refuse(NodeFaults::refuseClients)
              .apply(NodeFaults::crash)
              .undo(NodeFaults::restartAfterFault)
              .causeIf(crash -> crash.kind() != NodeFault.CrashKind.KILL, List.of("machine-down"))
              .search(SearchEntry.perRole("crash", "--kind kill", "--kind power", "--kind torn")),
          FaultType.of("node", "restart", Restart.class)
              .atOnce()
              .with(
                  Flag.duration("down", Duration.ofSeconds(1), "downtime before the restart"),
                  Restart::down)
              .makeRecord("restart nodes")
              .phrase("restart the machine, with {down} of downtime")
              .refuse(NodeFaults::refuseClients)
              .apply(NodeFaults::restart)
              .undo(NodeFaults::restartAfterFault),
          FaultType.of("node", "pause", Pause.class)
              .makeRecord("pause nodes (SIGSTOP)")
              .refuse(NodeFaults::refuseClients)
              .apply(active -> active.nodes().forEach(active.targets()::pause))
              .undo(NodeFaults::resume)
              .search(SearchEntry.perRole("pause", "")),
          FaultType.of("node", "slow", Slow.class)
              .with(Flag.number("factor", null, "processing time multiplier"), Slow::factor)
              .makeRecord("slow down CPUs")
              .phrase("make the CPUs {factor} times slower")
              .select(NeededEffect::machines)
              .refuse(NodeFaults::refuseClients)
              .reconcile(NodeFaults::slow)
              .search(
                  SearchEntry.perRole(
                      "slow processor",
                      "--factor 10",
                      "--factor 100",
                      "--factor 1000",
                      "--factor 10000")),
          Resize.TYPE,
          FaultType.of("node", "disk", Disk.class)
              .with(FAILURE_MODE, Disk::trouble)
              .with(SYNC_LATENCY, Disk::latency)
              .makeRecord("inject a disk fault")
              .phrase("make the disk {fault}")
              .phraseIf("--fault slow", "slow down each sync of the disk by {latency}")
              .phraseIf("--fault full", "fill the disk")
              .select(NeededEffect::machines)
              .validate(NeededEffect::checkLatency)
              .refuse(active -> refuseClients(active).or(() -> refuseDiskless(active)))
              .reconcile(active -> disk(active, active.nodes()))
              .causeIf(disk -> disk.trouble() == NodeFault.DiskTrouble.FULL, List.of("disk-full"))
              .search(
                  SearchEntry.perRole(
                          "slow disk",
                          "--latency 50ms",
                          "--latency 250ms",
                          "--latency 1s",
                          "--latency 3s")
                      .withFlags("--fault slow"),
                  SearchEntry.perRole("full disk", "").withFlags("--fault full")));

  private NodeFaults() {}

  static Optional<Reason> refuseClients(ActiveFault<?> active) {
    return refuseClients(active.fault(), active.targets(), active.nodes());
  }

  static Optional<Reason> refuseClients(Fault fault, FaultScope scope, List<NodeId> nodes) {
    if (fault instanceof Pause && scope.pausesClients()) {
      return Optional.empty();
    }
    return scope.withRole(Member.CLIENT).stream()
        .map(Member::id)
        .filter(nodes::contains)
        .findFirst()
        .map(Refusal.CLIENT_WITHOUT_HOST::with);
  }

  /** Refuses clients, and then the first node that has a problem. */
  static Optional<Reason> refuseFirst(
      ActiveFault<?> active, Predicate<NodeId> hasProblem, Function<NodeId, Reason> reason) {
    return refuseClients(active)
        .or(() -> active.nodes().stream().filter(hasProblem).findFirst().map(reason));
  }

  /** Ends a fault on the nodes of a repair, and applies it again to the others. */
  static void repair(ActiveFault<?> fault, ActiveFault<?> repair) {
    List<NodeId> rest = fault.nodesExcept(repair.nodes());
    if (rest.isEmpty()) {
      fault.end();
    } else if (rest.size() < fault.nodes().size()) {
      fault.reapply(rest, repair.choices());
    }
  }

  private static Optional<Reason> refuseDiskless(ActiveFault<Disk> active) {
    return active.nodes().stream().anyMatch(active.targets()::keepsOnDisk)
        ? Optional.empty()
        : Optional.of(Refusal.NO_DISK.with(active.nodes().get(0)));
  }

  private static void crash(ActiveFault<Crash> active) {
    for (NodeId node : active.nodes()) {
      // A machine can also lose power while its server is down.
      boolean losesPower =
          active.isMachineDown(node)
              && active
                  .targets()
                  .find(Cluster.class)
                  .map(cluster -> cluster.handle(node))
                  .filter(NodeHandle::isPowered)
                  .isPresent();
      if (active.targets().isUp(node) || losesPower) {
        active.targets().crash(node, active.fault().kind());
      }
    }
  }

  /** Starting a node that is down releases it from the faults that hold it down. */
  private static void restart(ActiveFault<Restart> active) {
    FaultTargets targets = active.targets();
    List<NodeId> running = active.nodes().stream().filter(targets::isUp).toList();
    List<NodeId> down = active.nodesExcept(running);
    releaseHolds(active, down);
    down.forEach(targets::restart);
    targets
        .find(Cluster.class)
        .ifPresent(
            cluster ->
                running.forEach(
                    node -> cluster.operatingSystem(node).server().unit().requestStop()));
    running.forEach(node -> targets.crash(node, NodeFault.CrashKind.KILL));
    if (!running.isEmpty()) {
      active.keep(running, Duration.ofNanos(Math.max(1, active.fault().down().toNanos())));
    }
  }

  static void releaseHolds(ActiveFault<?> active, List<NodeId> nodes) {
    active.active(Fault.class).stream()
        .filter(each -> each.fault().holdsDown())
        .forEach(each -> each.release(nodes));
  }

  static void restartAfterFault(ActiveFault<?> ended) {
    ended.nodes().forEach(ended::restartUnlessHeld);
  }

  private static void resume(ActiveFault<Pause> ended) {
    for (NodeId node : ended.nodes()) {
      if (ended.activeOn(node, Pause.class).isEmpty()) {
        ended.targets().resume(node);
      }
    }
  }

  private static void slow(ActiveFault<Slow> active) {
    for (NodeId node : active.nodes()) {
      double factor = 1;
      for (Slow slow : active.activeOn(node, Slow.class)) {
        factor *= slow.factor();
      }
      // This takes even a nanosecond to the horizon, and keeps the product finite.
      active.targets().slow(node, Math.min(factor, (double) Horizon.NANOS));
    }
  }

  /** Ends the full-disk faults of a node, whose file has been deleted. */
  static void freeDisk(ActiveFault<?> active, NodeId node) {
    active.active(Disk.class).stream()
        .filter(each -> each.fault().trouble() == NodeFault.DiskTrouble.FULL)
        .forEach(each -> each.release(List.of(node)));
    disk(active, List.of(node));
  }

  private static void disk(ActiveFault<?> active, List<NodeId> nodes) {
    for (NodeId node : nodes) {
      DiskState state = DiskState.SOUND;
      for (Disk disk : active.activeOn(node, Disk.class)) {
        state =
            new DiskState(
                state.syncLatency().plus(disk.latency()),
                state.stalled() || disk.trouble() == NodeFault.DiskTrouble.STALL,
                state.full() || disk.trouble() == NodeFault.DiskTrouble.FULL);
      }
      active.targets().disk(node, state);
    }
  }
}

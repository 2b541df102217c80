package dev.skew.system.host;

import static dev.skew.world.fault.spi.FaultType.Layer.MACHINE;

import dev.skew.system.host.tools.HostAction.FreeDisk;
import dev.skew.system.host.tools.HostAction.Remove;
import dev.skew.system.host.tools.HostAction.Restart;
import dev.skew.system.host.tools.HostAction.Stop;
import dev.skew.system.host.tools.HostAction.Truncate;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.host.Neighbor;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The {@code chaos host} actions with which an operator removes the cause of a host fault. */
final class HostRepairs {

  private static final Flag<String> PROCESS =
      Flag.name("process", "name of the process").withDefault(null);
  static final Flag<String> PATH =
      new Flag<>("path", "PATH", HostRepairs::path, text -> text, null, "absolute path");

  static final List<FaultType<?>> ALL =
      List.of(
          repair(
              FaultType.on(MACHINE, "host", "stop", Stop.class)
                  .atOnce()
                  .with(PROCESS, Stop::process)
                  .makeRecord("stop a process other than the server; its files remain")
                  .phrase("stop the process {process}"),
              (stop, host) -> process(host, stop.process()).map(each -> () -> host.stop(each)),
              Stop::process,
              HostReason.NO_SUCH_PROCESS),
          repair(
              FaultType.on(MACHINE, "host", "restart", Restart.class)
                  .atOnce()
                  .with(PROCESS, Restart::process)
                  .makeRecord("restart a process other than the server; its fault continues")
                  .phrase("restart the process {process}"),
              (restart, host) ->
                  process(host, restart.process()).map(each -> () -> host.restart(each)),
              Restart::process,
              HostReason.NO_SUCH_PROCESS),
          repair(
              FaultType.on(MACHINE, "host", "remove", Remove.class)
                  .atOnce()
                  .with(PATH, Remove::path)
                  .makeRecord("delete files; an open file keeps its space")
                  .phrase("delete {path}"),
              (remove, host) -> clearing(host, remove.path(), /* isDeleted= */ true),
              Remove::path,
              HostReason.NO_SUCH_FILE),
          repair(
              FaultType.on(MACHINE, "host", "truncate", Truncate.class)
                  .atOnce()
                  .with(PATH, Truncate::path)
                  .makeRecord("empty a log file")
                  .phrase("empty {path}"),
              (truncate, host) -> clearing(host, truncate.path(), /* isDeleted= */ false),
              Truncate::path,
              HostReason.NO_SUCH_FILE),
          FaultType.on(MACHINE, "host", "free-disk", FreeDisk.class)
              .atOnce()
              .makeRecord("delete the file that a full-disk fault has left")
              .repairing((action, fault) -> false) // it needs no diagnosis
              .refuse(NodeFaults::refuseClients)
              .apply(active -> active.nodes().forEach(node -> NodeFaults.freeDisk(active, node))));

  private HostRepairs() {}

  /**
   * Completes an action on a process or file.
   *
   * @param change what it does on a host; empty if its target does not exist there
   */
  private static <F extends Fault> FaultType<F> repair(
      FaultType<F> type,
      BiFunction<F, OperatingSystem, Optional<Runnable>> change,
      Function<F, String> target,
      HostReason ifMissing) {
    BiFunction<ActiveFault<F>, NodeId, Optional<Runnable>> onNode =
        (active, node) ->
            change
                .apply(active.fault(), HostFaults.host(active, node))
                .or(() -> freeing(active, node));
    return type.refuse(
            active ->
                NodeFaults.refuseFirst(
                    active,
                    node -> onNode.apply(active, node).isEmpty(),
                    node -> ifMissing.with(node, target.apply(active.fault()))))
        .referringTo(target, ifMissing)
        .apply(
            active ->
                active.nodes().forEach(node -> onNode.apply(active, node).orElseThrow().run()));
  }

  /** Deleting or emptying the file of a full-disk fault ends that fault. */
  private static Optional<Runnable> freeing(ActiveFault<?> active, NodeId node) {
    return HostFaults.host(active, node)
        .storage()
        .filler()
        .filter(
            file ->
                List.of(new Remove(file.path()), new Truncate(file.path()))
                    .contains(active.fault()))
        .map(file -> () -> NodeFaults.freeDisk(active, node));
  }

  private static Optional<Neighbor> process(OperatingSystem host, String name) {
    return host.neighbors().stream()
        .filter(each -> each.isProcess() && each.name().equals(name))
        .findFirst();
  }

  private static Optional<Runnable> clearing(OperatingSystem host, String path, boolean isDeleted) {
    if (host.storage().isArchive(path)) {
      return Optional.of(() -> host.clearArchive(path, isDeleted));
    }
    return host.neighbors().stream()
        .filter(each -> each.owns(path) && (isDeleted || each.hasLog()))
        .findFirst()
        .map(each -> isDeleted ? () -> host.deleteFile(each) : () -> host.truncateFile(each));
  }

  private static String path(String text) {
    if (!text.matches("/[\\w./-]{1,200}")) {
      throw new IllegalArgumentException(
          "must be an absolute path such as /var/log/app.log, got " + text);
    }
    return text;
  }
}

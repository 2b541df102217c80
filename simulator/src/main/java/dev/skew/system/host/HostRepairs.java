package dev.skew.system.host;

import dev.skew.kernel.Reason;
import dev.skew.system.host.tools.HostAction.FreeDisk;
import dev.skew.system.host.tools.HostAction.Remove;
import dev.skew.system.host.tools.HostAction.Restart;
import dev.skew.system.host.tools.HostAction.Stop;
import dev.skew.system.host.tools.HostAction.Truncate;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.host.HostFault;
import dev.skew.world.host.Neighbor;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;

/** The {@code chaos host} actions with which an operator removes the cause of a host fault. */
final class HostRepairs {

  private static final Flag<String> PROCESS =
      Flag.name("process", "name of the process").withDefault(null);
  private static final Flag<String> PATH =
      new Flag<>("path", "PATH", HostRepairs::path, text -> text, null, "absolute path");

  static final List<FaultType<?>> ALL =
      List.of(
          repair(
              FaultType.of("host", "stop", Stop.class)
                  .atOnce()
                  .with(PROCESS, Stop::process)
                  .make(
                      "stop a process other than the server; its files remain",
                      args -> new Stop(args.get(PROCESS))),
              (stop, each) -> each.isProcess() && each.name().equals(stop.process()),
              (stop, node) -> HostReason.NO_SUCH_PROCESS.with(node, stop.process()),
              OperatingSystem::stop),
          repair(
              FaultType.of("host", "restart", Restart.class)
                  .atOnce()
                  .with(PROCESS, Restart::process)
                  .make(
                      "restart a process other than the server; its fault continues",
                      args -> new Restart(args.get(PROCESS))),
              (restart, each) -> each.isProcess() && each.name().equals(restart.process()),
              (restart, node) -> HostReason.NO_SUCH_PROCESS.with(node, restart.process()),
              OperatingSystem::restart),
          repair(
              FaultType.of("host", "remove", Remove.class)
                  .atOnce()
                  .with(PATH, Remove::path)
                  .make(
                      "delete files; an open file keeps its space",
                      args -> new Remove(args.get(PATH))),
              (remove, each) -> each.owns(remove.path()),
              (remove, node) -> HostReason.NO_SUCH_FILE.with(node, remove.path()),
              OperatingSystem::deleteFile),
          repair(
              FaultType.of("host", "truncate", Truncate.class)
                  .atOnce()
                  .with(PATH, Truncate::path)
                  .make("empty a log file", args -> new Truncate(args.get(PATH))),
              (truncate, each) ->
                  each.fault() instanceof HostFault.LogGrowth && each.owns(truncate.path()),
              (truncate, node) -> HostReason.NO_SUCH_FILE.with(node, truncate.path()),
              OperatingSystem::truncateFile),
          FaultType.of("host", "free-disk", FreeDisk.class)
              .atOnce()
              .make("delete the file that a full-disk fault has left", args -> new FreeDisk())
              .refuse(NodeFaults::refuseClients)
              .apply(active -> active.nodes().forEach(node -> NodeFaults.freeDisk(active, node))));

  private HostRepairs() {}

  private static <F extends Fault> FaultType<F> repair(
      FaultType<F> type,
      BiPredicate<F, Neighbor> isTarget,
      BiFunction<F, NodeId, Reason> missing,
      BiConsumer<OperatingSystem, Neighbor> action) {
    BiFunction<ActiveFault<F>, NodeId, Optional<Neighbor>> target =
        (active, node) ->
            HostFaults.host(active, node).neighbors().stream()
                .filter(each -> isTarget.test(active.fault(), each))
                .findFirst();
    return type.refuse(
            active ->
                NodeFaults.refuseFirst(
                    active,
                    node -> target.apply(active, node).isEmpty(),
                    node -> missing.apply(active.fault(), node)))
        .apply(
            active -> {
              for (NodeId node : active.nodes()) {
                action.accept(
                    HostFaults.host(active, node), target.apply(active, node).orElseThrow());
              }
            });
  }

  private static String path(String text) {
    if (!text.matches("/[\\w./-]{1,200}")) {
      throw new IllegalArgumentException(
          "must be an absolute path such as /var/log/app.log, got " + text);
    }
    return text;
  }
}

package dev.skew.system.host;

import static dev.skew.world.fault.spi.FaultType.Layer.MACHINE;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.host.tools.HostAction;
import dev.skew.world.fault.UnitAct;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.host.Neighbor;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.host.UnitFiles;
import dev.skew.world.node.TimeDaemon;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The commands that {@code systemctl disable}, its relatives and {@code sysctl -w} record. */
final class HostSettingActions {
  private static final Flag<UnitAct.Install> CHANGE =
      Flag.choice("change", UnitAct.Install.values(), null, "as the command of systemctl");
  private static final Flag<HostAction.Limit> LIMIT =
      Flag.choice("limit", HostAction.Limit.values(), null, "tracked connections or open files");

  static final List<FaultType<?>> ALL =
      List.of(
          FaultType.on(MACHINE, "host", "unit-file", HostAction.ChangeUnitFile.class)
              .atOnce()
              .with(
                  Flag.name("unit", "name of the unit").withDefault(null),
                  HostAction.ChangeUnitFile::unit)
              .with(CHANGE, HostAction.ChangeUnitFile::change)
              .makeRecord("set whether a unit starts at boot, or can start at all")
              .phrase("{change} the unit[ {unit}]")
              .refuse(active -> UnitActions.refuse(active).or(() -> refuseUnknown(active)))
              .referringTo(HostAction.ChangeUnitFile::unit, HostReason.NO_SUCH_UNIT)
              .apply(active -> active.nodes().forEach(node -> change(active, node))),
          FaultType.on(MACHINE, "host", "set-limit", HostAction.SetLimit.class)
              .atOnce()
              .with(LIMIT, HostAction.SetLimit::limit)
              .with(Flag.count("to", null, "new value"), HostAction.SetLimit::value)
              .makeRecord("change a limit of the kernel until the next boot")
              .phrase("set the kernel's limit on {limit} to {to}")
              .refuse(UnitActions::refuse)
              .apply(active -> active.nodes().forEach(node -> setLimit(active, node))));

  private HostSettingActions() {}

  private static Optional<Reason> refuseUnknown(ActiveFault<HostAction.ChangeUnitFile> active) {
    return NodeFaults.refuseFirst(
        active,
        node -> stopOf(active, node).isEmpty(),
        node -> HostReason.NO_SUCH_UNIT.with(node, active.fault().unit()));
  }

  private static void change(ActiveFault<HostAction.ChangeUnitFile> active, NodeId node) {
    OperatingSystem os = HostFaults.host(active, node);
    os.unitFiles()
        .change(active.fault().unit(), active.fault().change(), stopOf(active, node).orElseThrow());
    os.server().unit().setMasked(os.unitFiles().state(os.unit()) == UnitFiles.State.MASKED);
  }

  /** What keeps the unit from running after a boot; empty if the host does not have it. */
  private static Optional<Runnable> stopOf(
      ActiveFault<HostAction.ChangeUnitFile> active, NodeId node) {
    OperatingSystem os = HostFaults.host(active, node);
    String unit = active.fault().unit();
    TimeDaemon time = active.get(Cluster.class).clocks().daemonOf(node);
    if (unit.equals(os.unit())) {
      return Optional.of(os.server().unit()::skipStart);
    }
    if (time != null && unit.equals(time.isChrony() ? "chrony" : "ntp")) {
      return Optional.of(time::exit);
    }
    Supplier<List<Neighbor>> processes =
        () ->
            os.neighbors().stream()
                .filter(each -> each.isProcess() && each.name().equals(unit))
                .toList();
    return Optional.<Runnable>of(() -> processes.get().forEach(os::stop))
        .filter(stop -> !processes.get().isEmpty() || os.unitFiles().names().contains(unit));
  }

  private static void setLimit(ActiveFault<HostAction.SetLimit> active, NodeId node) {
    OperatingSystem os = HostFaults.host(active, node);
    int value = active.fault().value();
    boolean isFiles = active.fault().limit() == HostAction.Limit.FILES;
    os.setKernelLimits(
        isFiles ? value : os.spec().maxFiles(), isFiles ? os.spec().maxConnections() : value);
  }
}

package dev.skew.system.host.exporter;

import dev.skew.observe.exporter.MetricGroup;
import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.world.host.Neighbor;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.node.ServiceUnit;
import java.util.List;

/** Service units, as with {@code --collector.systemd.enable-restarts-metrics}. */
final class SystemdCollector {

  static final MetricGroup ALL = new MetricGroup();
  private static final Metric STATE =
      ALL.gauge("node_systemd_unit_state", "Whether the unit is in this state.");
  private static final Metric RESTARTS =
      ALL.counter("node_systemd_service_restart_total", "Automatic restarts of the service.");

  private static final List<String> STATES =
      List.of("activating", "active", "deactivating", "failed", "inactive");

  private record Unit(Labels name, List<Labels> states) {}

  private final Unit server;

  SystemdCollector(String serverUnit) {
    server = unit(serverUnit);
  }

  void collect(OperatingSystem host, MetricWriter page) {
    ServiceUnit unit = host.server().unit();
    collect(page, server, unit.state().label(), unit.restarts());
    for (Neighbor each : host.neighbors()) {
      if (!each.isInServer()) {
        collect(page, unit(each.name()), each.isProcess() ? "active" : "inactive", each.restarts());
      }
    }
  }

  private static void collect(MetricWriter page, Unit unit, String state, int restarts) {
    for (int i = 0; i < STATES.size(); i++) {
      page.flag(STATE, unit.states().get(i), STATES.get(i).equals(state));
    }
    page.count(RESTARTS, unit.name(), restarts);
  }

  private static Unit unit(String process) {
    String name = process + ".service";
    return new Unit(
        Labels.of("name", name),
        STATES.stream()
            .map(state -> Labels.of("name", name, "state", state, "type", "simple"))
            .toList());
  }
}

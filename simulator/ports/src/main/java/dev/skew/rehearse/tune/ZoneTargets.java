package dev.skew.rehearse.tune;

import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.DraftFacts;
import dev.skew.rehearse.scenario.MonitoringServers;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.world.application.Kind;
import dev.skew.world.topology.Region;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The zones of a system, which are the regions of its own machines. Users, probers and external
 * services are in none. No fault of a zone hits a component that a draft has added, because the
 * real system may lack it.
 */
final class ZoneTargets {

  /** The kinds whose faults stop or cut off the machines of a zone. */
  static final List<String> OF_MACHINES = List.of("system-zone", "system-border", "system-link");

  private final Scenario system;
  private final List<Topology.Node> machines;

  ZoneTargets(Scenario system) {
    this.system = system;
    this.machines =
        system.topology().nodes().stream()
            .filter(node -> !node.spare() && !node.roleName().equals(Topology.CLIENT))
            .filter(node -> DiscoveredTarget.isMonitored(system, node) && !isProber(node))
            .toList();
  }

  /** Returns an empty list if there is only one zone. */
  List<IncidentTarget> all() {
    List<String> zones = zonesOf(machines);
    if (zones.size() < 2) {
      return List.of();
    }
    MonitoringServers servers = MonitoringServers.of(system);
    List<IncidentTarget> all = new ArrayList<>();
    List<Topology.Node> real = machines.stream().filter(node -> !isAdded(node)).toList();
    List<String> used = zonesOf(real);
    for (String zone : used) {
      all.add(
          target("system-zone", zone, real)
              .withDefaults(ZoneMonitoring.ofLoss(servers, zone).variables()));
    }
    // Two zones have only one border.
    for (String zone : used.size() <= 2 ? used.stream().skip(1).toList() : used) {
      all.add(
          target("system-border", zone, real)
              .withDefaults(ZoneMonitoring.ofPartition(servers, zone).variables()));
      all.add(target("system-link", zone, real));
    }
    List<Topology.Node> stores = real.stream().filter(ZoneTargets::isDataStore).toList();
    zonesOf(stores).forEach(zone -> all.add(target("system-storage", zone, stores)));
    // No scenario says whether its probes pass through the uplink, which would decide the page.
    if (system.topology().nodes().stream().noneMatch(this::isProber)) {
      all.add(new IncidentTarget("system-uplink", Targets.SYSTEM, Map.of()));
    }
    return all;
  }

  private List<String> zonesOf(List<Topology.Node> nodes) {
    return system.topology().regions().stream()
        .filter(region -> nodes.stream().anyMatch(node -> node.region().equals(region)))
        .map(Region::name)
        .toList();
  }

  private boolean isAdded(Topology.Node node) {
    return DraftFacts.of(system).added().contains(node.id().kind());
  }

  private boolean isProber(Topology.Node node) {
    return system.machinery().services().application().kindOf(node.id().kind())
        instanceof Kind.Prober;
  }

  private static boolean isDataStore(Topology.Node node) {
    SystemSchema schema = SystemSchema.of(node.roleName());
    return !schema.runsServices() && !(schema instanceof Placed.Host);
  }

  /**
   * An added service reaches both sides of a border, as users do. An added store coordinates a
   * failover, so it stays with the other zones.
   */
  private IncidentTarget target(String kind, String zone, List<Topology.Node> nodes) {
    Predicate<Topology.Node> isInside = node -> node.region().name().equals(zone);
    Predicate<Topology.Node> isOutside =
        node -> isAdded(node) ? isDataStore(node) : !isInside.test(node);
    return new IncidentTarget(
        kind,
        Targets.SYSTEM,
        Map.ofEntries(
            Map.entry(IncidentTarget.PART, zone),
            Map.entry("zone", zone),
            Map.entry("inside", names(nodes, isInside)),
            Map.entry("outside", names(machines, isOutside))));
  }

  private static String names(List<Topology.Node> nodes, Predicate<Topology.Node> isSelected) {
    return nodes.stream()
        .filter(isSelected)
        .map(node -> node.id().name())
        .collect(Collectors.joining(","));
  }
}

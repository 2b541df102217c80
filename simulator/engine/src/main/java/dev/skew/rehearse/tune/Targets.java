package dev.skew.rehearse.tune;

import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.HostSettings;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.world.host.HostSpec;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Lists what faults can hit in a system: the targets of {@link TuningSupport#incidentTargets}, and
 * those that follow from the topology.
 *
 * <ul>
 *   <li>{@code ROLE}: all machines of a data store or cluster
 *   <li>{@code host}: the first machine of a service or role
 *   <li>{@code single}: a machine that is the only one of its service or role
 *   <li>{@code ROLE-first}: the first machine of a role, which starts as its primary
 *   <li>{@code ROLE-majority}: more than half of the machines of a role
 *   <li>{@code system}: everything at once, as for traffic or monitoring
 * </ul>
 *
 * <p>The systems add these kinds, with these variables:
 *
 * <ul>
 *   <li>{@code service}, {@code consumer}, {@code cache}, {@code queue}, {@code prober}: service,
 *       object, version, work in milliseconds, and requests unless it only consumes a queue
 *   <li>{@code site}, {@code tls} (an ingress): the same, and host
 *   <li>{@code endpoint}, {@code job}: those of the service, and endpoint or job
 *   <li>{@code call}, {@code pool} (an edge): those of the caller, dependency and prefix
 *   <li>{@code callee}, {@code external}, {@code database}: service, name, host, caller, and
 *       external for a provider
 *   <li>{@code workload} (runs a server), {@code pods}, {@code cronjob}: workload, type, object,
 *       namespace; if known, replicas, redundant, memory, limit, headroom, cpu, cpuLimit, quota,
 *       used
 * </ul>
 *
 * <p>A component on machines has nodes, hosts (the same with spaces), first, unit, ofRole, cores,
 * memory and disk, and with several machines second and others. Every target has ROLE_majority.
 */
public final class Targets {
  /** The kind, and the component, of faults that hit no component in particular. */
  public static final String SYSTEM = "system";

  /** The requests per second of a quiet period: six in five minutes. */
  private static final double QUIET_RATE = 0.02;

  /** A system that never gets fewer requests per second has no such period. */
  private static final double BUSY_RATE = 1;

  private Targets() {}

  public static List<IncidentTarget> of(Scenario scenario) {
    Names scope = Names.of(scenario);
    List<IncidentTarget> all = new ArrayList<>();
    Plugins.of(TuningSupport.class).forEach(each -> all.addAll(each.incidentTargets(scope)));
    Map<String, String> shared = new TreeMap<>();
    quietFactor(scenario).ifPresent(factor -> shared.put("quiet", factor));
    Map<String, Map<String, String>> machines = new TreeMap<>();
    for (SystemSchema system : SystemSchema.all()) {
      for (List<String> group : groups(scenario, system)) {
        String place = group.get(0).substring(0, group.get(0).lastIndexOf('-'));
        machines.put(place, valuesOf(scenario, system, group));
        shared.put(place + "_majority", String.join(",", group.subList(0, group.size() / 2 + 1)));
        addMachines(scenario, system, place, group, all);
      }
    }
    Map<String, Map<String, String>> losses = new TreeMap<>();
    for (IncidentTarget each : all) {
      String loss = each.values().get(IncidentTarget.LOSS);
      if (loss != null && each.part().isEmpty()) {
        losses.put(each.place(), Map.of(IncidentTarget.LOSS, loss));
      }
    }
    all.add(new IncidentTarget(SYSTEM, SYSTEM, Map.of()));
    return all.stream()
        .map(each -> each.over(machines.getOrDefault(each.place(), Map.of())))
        .map(each -> each.over(losses.getOrDefault(each.place(), Map.of())).over(shared))
        .toList();
  }

  /** The factor that lowers the traffic to a quiet period, unless the workloads rule one out. */
  private static Optional<String> quietFactor(Scenario scenario) {
    double atStart = 0;
    double lowest = 0;
    for (Workload each : scenario.workloads()) {
      if (!(each.arrival() instanceof Workload.Arrival.Open open)) {
        return Optional.empty();
      }
      atStart += open.perSecond() * open.dailyFactor(scenario.start().toEpochMilli());
      lowest += open.perSecond() * open.daily().map(Workload.Daily::trough).orElse(1.0);
    }
    BigDecimal factor = new BigDecimal(Math.min(1, QUIET_RATE / atStart), new MathContext(2));
    return lowest < BUSY_RATE ? Optional.of(factor.toPlainString()) : Optional.empty();
  }

  /** The names of the machines of a system that are in service, with one list for each service. */
  public static Collection<List<String>> groups(Scenario scenario, SystemSchema system) {
    return scenario.topology().withRole(system.name()).stream()
        .filter(node -> !node.spare())
        .map(Topology.Node::id)
        .collect(
            Collectors.groupingBy(
                NodeId::kind,
                LinkedHashMap::new,
                Collectors.mapping(NodeId::name, Collectors.toList())))
        .values();
  }

  private static void addMachines(
      Scenario scenario,
      SystemSchema system,
      String place,
      List<String> group,
      List<IncidentTarget> all) {
    if (!system.runsServices()) {
      all.add(some(system.name(), place, group));
    }
    if (scenario.topology().nodes().stream()
        .anyMatch(
            node ->
                node.id().name().equals(group.get(0))
                    && DiscoveredTarget.isMonitored(scenario, node))) {
      all.add(some("host", place, group.subList(0, 1)));
    }
    if (group.size() == 1) {
      all.add(some("single", place, group));
    }
    all.add(some(system.name() + "-first", place, group.subList(0, 1)));
    int majority = group.size() / 2 + 1;
    for (int i = 0; i + majority <= group.size(); i++) {
      all.add(some(system.name() + "-majority", place, group.subList(i, i + majority)));
    }
  }

  private static IncidentTarget some(String kind, String place, List<String> names) {
    String nodes = String.join(",", names);
    return new IncidentTarget(
        kind,
        nodes,
        Map.of(IncidentTarget.PLACE, place, "nodes", nodes, "hosts", String.join(" ", names)));
  }

  /** The variables that every target in a group of machines has. Sizes are in MiB and GiB. */
  private static Map<String, String> valuesOf(
      Scenario scenario, SystemSchema system, List<String> group) {
    HostSpec host = scenario.machinery().section(HostSettings.class).of(group.get(0));
    boolean isAlone =
        scenario.topology().nodes().stream()
            .allMatch(node -> List.of(system.name(), Topology.CLIENT).contains(node.roleName()));
    Map<String, String> values = new TreeMap<>();
    values.put("nodes", String.join(",", group));
    values.put("hosts", String.join(" ", group));
    values.put("first", group.get(0));
    values.put("unit", system.unit());
    values.put("ofRole", isAlone ? "" : "/role:" + system.name());
    values.put("cores", Integer.toString(host.cores()));
    values.put("memory", Long.toString(host.memoryBytes() >> 20));
    values.put("disk", Long.toString(host.diskBytes() >> 30));
    if (host.memoryBytes() <= host.diskBytes() / 2) {
      values.put("cacheable", Long.toString(host.memoryBytes() >> 20)); // a file that fills memory
    }
    if (group.size() > 1) {
      values.put("second", group.get(1));
      values.put("others", String.join(",", group.subList(1, group.size())));
    }
    return values;
  }
}

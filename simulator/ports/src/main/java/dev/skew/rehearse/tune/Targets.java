package dev.skew.rehearse.tune;

import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.scenario.Workload;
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
 *       object, version, work in milliseconds, waiting (the flag that keeps a slowdown off the
 *       CPUs), and requests unless it only consumes a queue. A cache or queue can have freezable
 *       and noEviction
 *   <li>{@code site}, {@code tls} (an ingress): the same, and host
 *   <li>{@code endpoint}, {@code job}: those of the service, and endpoint or job
 *   <li>{@code call}, {@code pool} (an edge): those of the caller, dependency and prefix
 *   <li>{@code callee}, {@code external}, {@code database}: service, name, host, caller, and
 *       external for a provider
 *   <li>{@code connection}, {@code lookup}: as {@code callee}, for a caller that keeps connections
 *       open, or does not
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

  /** A system that always gets at least this many requests per second has no quiet period. */
  private static final double BUSY_RATE = 1;

  private Targets() {}

  public static List<IncidentTarget> of(Scenario scenario) {
    return including(List.of(), scenario);
  }

  /** Appends further targets, and gives them the variables of their places. */
  static List<IncidentTarget> including(List<IncidentTarget> further, Scenario scenario) {
    return including(further, scenario, MachineGroup.allIn(scenario));
  }

  /** The targets of a map, whose faults of one node hit the {@link WeakestNode}. */
  static List<IncidentTarget> forMap(Scenario scenario) {
    Optional<String> weakest = WeakestNode.of(scenario);
    List<MachineGroup> groups =
        MachineGroup.allIn(scenario).stream()
            .map(group -> weakest.map(group::startingWith).orElse(group))
            .toList();
    return including(DistributedTargets.of(scenario), scenario, groups);
  }

  private static List<IncidentTarget> including(
      List<IncidentTarget> further, Scenario scenario, List<MachineGroup> groups) {
    Names scope = Names.of(scenario);
    List<IncidentTarget> all = new ArrayList<>();
    Plugins.of(TuningSupport.class).forEach(each -> all.addAll(each.incidentTargets(scope)));
    groups.forEach(group -> all.addAll(group.targets()));
    all.add(new IncidentTarget(SYSTEM, SYSTEM, Map.of()));
    all.addAll(further);

    Map<String, Map<String, String>> byPlace = variablesByPlace(groups, all);
    Map<String, String> shared = sharedVariables(scenario, groups);
    return all.stream()
        .map(each -> each.withDefaults(byPlace.getOrDefault(each.place(), Map.of())))
        .map(each -> each.withDefaults(shared))
        .toList();
  }

  /** The targets within one component share its machines, and what its failure costs. */
  private static Map<String, Map<String, String>> variablesByPlace(
      List<MachineGroup> groups, List<IncidentTarget> targets) {
    Map<String, Map<String, String>> byPlace = new TreeMap<>();
    groups.forEach(group -> byPlace.put(group.place(), new TreeMap<>(group.variables())));
    for (IncidentTarget target : targets) {
      for (String variable : List.of(IncidentTarget.LOSS, IncidentTarget.RUNS_JOBS)) {
        String value = target.values().get(variable);
        if (target.part().isEmpty() && value != null) {
          byPlace.computeIfAbsent(target.place(), place -> new TreeMap<>()).put(variable, value);
        }
      }
    }
    return byPlace;
  }

  private static Map<String, String> sharedVariables(Scenario scenario, List<MachineGroup> groups) {
    Map<String, String> shared = new TreeMap<>();
    quietFactor(scenario).ifPresent(factor -> shared.put("quiet", factor));
    for (MachineGroup group : groups) {
      shared.put(group.place() + "_majority", String.join(",", group.majority()));
    }
    return shared;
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
}

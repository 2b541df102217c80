package dev.skew.rehearse.generate;

import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.tune.IncidentTarget;
import dev.skew.rehearse.tune.TuningSupport;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Lists the components of a scenario that incidents can hit. */
final class IncidentTargets {
  private IncidentTargets() {}

  /**
   * Returns the targets that each system declares in {@link TuningSupport#incidentTargets},
   * followed by groups of machines that are derived from the topology. The kinds of group are:
   *
   * <ul>
   *   <li>{@code single}: a machine that is the only one of its service or role
   *   <li>{@code ROLE-first}: the first machine of a role, which starts as its primary
   *   <li>{@code ROLE-majority}: more than half of the machines of a role
   * </ul>
   */
  static List<IncidentTarget> of(Scenario scenario) {
    Names scope = Names.of(scenario);
    List<IncidentTarget> all = new ArrayList<>();
    Plugins.of(TuningSupport.class).forEach(each -> all.addAll(each.incidentTargets(scope)));
    for (SystemSchema system : SystemSchema.all()) {
      for (List<String> group : groups(scenario, system)) {
        if (group.size() == 1) {
          all.add(machines("single", group, system));
        }
        all.add(machines(system.name() + "-first", group.subList(0, 1), system));
        int majority = group.size() / 2 + 1;
        for (int i = 0; i + majority <= group.size(); i++) {
          all.add(machines(system.name() + "-majority", group.subList(i, i + majority), system));
        }
      }
    }
    return all;
  }

  /** The names of the machines of a system that are in service, with one list for each service. */
  static Collection<List<String>> groups(Scenario scenario, SystemSchema system) {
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

  private static IncidentTarget machines(String kind, List<String> names, SystemSchema system) {
    String nodes = String.join(",", names);
    return new IncidentTarget(
        kind,
        nodes,
        Map.of("nodes", nodes, "hosts", String.join(" ", names), "unit", system.unit()));
  }
}

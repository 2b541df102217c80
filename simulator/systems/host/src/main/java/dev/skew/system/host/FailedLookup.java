package dev.skew.system.host;

import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.world.application.Kind;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a ticket about a DNS fault may name.
 *
 * @param names the name that fails, the service behind it, and its direct callers
 * @param nodes the machines on which those run
 */
record FailedLookup(Set<String> names, List<NodeId> nodes) {

  /** Returns empty for other faults. A DNS fault has its subject in {@code --name}. */
  static Optional<FailedLookup> of(Fault fault, Scenario scenario) {
    return FaultTypes.of(fault).verb().bindings().stream()
        .filter(each -> each.flag().name().equals("name"))
        .filter(each -> FaultTypes.classify(fault).contains(FaultClass.DNS))
        .findFirst()
        .map(name -> of(name.get().apply(fault).toString(), scenario));
  }

  private static FailedLookup of(String name, Scenario scenario) {
    CallGraph calls = scenario.machinery().services();
    String service =
        calls.serviceNames().stream()
            .filter(
                each ->
                    calls.application().kindOf(each) instanceof Kind.Ingress ingress
                        && ingress.host().equals(name))
            .findFirst()
            .orElse(name);
    Set<String> names = new TreeSet<>(List.of(name, service));
    Names scope = Names.of(scenario);
    for (Placed.Guest guest : Plugins.of(Placed.Guest.class)) {
      guest.programs(scope).stream()
          .filter(each -> guest.dependencies(each, scope).contains(service))
          .forEach(names::add);
    }
    List<Placed> placed =
        Placed.in(scope).stream().filter(each -> names.contains(each.program())).toList();
    placed.forEach(each -> names.add(each.workload()));
    List<NodeId> shared = placed.isEmpty() ? List.of() : Placed.hosts(scenario.topology());
    return new FailedLookup(
        names,
        scenario.topology().nodes().stream()
            .map(Topology.Node::id)
            .filter(
                node ->
                    shared.contains(node)
                        || names.stream().anyMatch(each -> Escalations.isOf(each, node)))
            .toList());
  }
}

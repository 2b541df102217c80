package dev.skew.rehearse.tune;

import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The targets that only the causes of incidents have.
 *
 * <ul>
 *   <li>{@code token-signer}: a service on machines that calls one which checks tokens
 *   <li>{@code stateful}: a service that writes to the disks of its machines
 *   <li>{@code ROLE-zoned}: a data store in several zones, with the zone of its first primary, and
 *       a remote server outside of that
 *   <li>{@code ROLE-called}: a data store, with a caller that runs on machines
 *   <li>{@code service-call}: a service on machines, with another service that it calls
 * </ul>
 */
final class CauseTargets {

  private CauseTargets() {}

  /** The targets of a system, including those of planned faults. */
  static List<IncidentTarget> of(Scenario system) {
    List<IncidentTarget> further = new ArrayList<>(DistributedTargets.of(system));
    for (MachineGroup group : MachineGroup.allIn(system)) {
      if (group.system().runsServices()) {
        further.addAll(ofService(group.place(), system.machinery().services()));
      } else {
        zoned(group.place(), system).ifPresent(further::add);
      }
    }
    return Targets.including(further, system);
  }

  private static List<IncidentTarget> ofService(String name, CallGraph graph) {
    List<IncidentTarget> all = new ArrayList<>();
    if (graph.services().stream().anyMatch(each -> each.name().equals(name) && each.stateful())) {
      all.add(new IncidentTarget("stateful", name, Map.of()));
    }
    List<String> callees = graph.calleesOf(name);
    for (String callee : callees) {
      if (!graph.serviceNames().contains(callee)) {
        all.add(
            new IncidentTarget(
                callee + "-called", callee, Map.of("caller", name, IncidentTarget.PART, name)));
        continue;
      }
      all.add(
          new IncidentTarget(
              "service-call",
              name,
              Map.of("caller", name, "callee", callee, IncidentTarget.PART, callee)));
      if (graph.application().tokensOf(callee).isPresent()) {
        all.add(new IncidentTarget("token-signer", name, Map.of()));
      }
    }
    return all;
  }

  private static Optional<IncidentTarget> zoned(String role, Scenario system) {
    List<Topology.Node> servers =
        system.topology().withRole(role).stream().filter(node -> !node.spare()).toList();
    String zone = servers.get(0).region().name();
    return servers.stream()
        .filter(node -> !node.region().name().equals(zone))
        .findFirst()
        .map(
            remote ->
                new IncidentTarget(
                    role + "-zoned", role, Map.of("zone", zone, "remote", remote.id().name())));
  }
}

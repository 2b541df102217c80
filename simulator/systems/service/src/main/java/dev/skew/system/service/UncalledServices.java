package dev.skew.system.service;

import dev.skew.rehearse.scenario.Workload;
import dev.skew.world.application.Kind;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.ServiceFault;
import dev.skew.world.service.ServiceGraph;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;

/** Finds the faults of services that have no part in the call graph, and so get no requests. */
record UncalledServices(ServiceGraph graph, List<Workload> workloads) {

  Optional<String> whyUnreached(Fault fault, List<NodeId> nodes) {
    List<Optional<String>> services =
        namedBy(fault)
            .map(name -> List.of(Optional.of(name)))
            .orElseGet(() -> nodes.stream().map(this::serviceOn).toList());
    boolean areUncalled =
        !services.isEmpty()
            && services.stream().allMatch(each -> each.filter(this::isUncalled).isPresent());
    return areUncalled
        ? services.get(0).map(name -> "nothing calls " + name + ", which has the fault")
        : Optional.empty();
  }

  private static Optional<String> namedBy(Fault fault) {
    if (fault instanceof ServiceFault.Fail fail) {
      return Optional.of(fail.service());
    }
    return fault instanceof ServiceFault.Slow slow ? Optional.of(slow.service()) : Optional.empty();
  }

  private Optional<String> serviceOn(NodeId node) {
    return graph.instances().keySet().stream()
        .filter(name -> graph.instances().getOrDefault(name, List.of()).contains(node))
        .findFirst();
  }

  /** A service that makes calls can disturb those that it shares with the users. */
  private boolean isUncalled(String service) {
    return graph.services().stream().anyMatch(each -> each.name().equals(service))
        && !service.equals(graph.entry())
        && workloads.stream().noneMatch(each -> service.equals(each.entry()))
        && graph.application().kindOf(service) instanceof Kind.Plain
        && graph.edges().stream()
            .noneMatch(
                edge -> edge.name().to().equals(service) || edge.name().from().equals(service));
  }
}

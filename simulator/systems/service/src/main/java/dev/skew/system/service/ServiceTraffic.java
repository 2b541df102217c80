package dev.skew.system.service;

import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.scene.TrafficCounters;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.application.Kind;
import dev.skew.world.service.CallCounters;
import dev.skew.world.service.EdgeName;
import dev.skew.world.service.ServiceGraph;
import dev.skew.world.service.ServiceNode;
import dev.skew.world.service.ServiceSettings;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The service graph of the cluster view. Callers count their calls; entries count the users'. */
final class ServiceTraffic implements TrafficCounters {

  /** Not a valid service name. */
  private static final String USERS = "(users)";

  private final ServiceObservation services;
  private final ServiceGraph graph;
  private final Cluster cluster;

  ServiceTraffic(ServiceObservation services, Cluster cluster) {
    this.services = services;
    this.graph = services.graph();
    this.cluster = cluster;
  }

  @Override
  public List<Component> components() {
    List<Component> components = new ArrayList<>();
    components.add(new Component(USERS, "users", List.of()));
    for (ServiceSettings service : graph.services()) {
      components.add(component(service.name()));
    }
    graph.edges().stream()
        .map(edge -> edge.name().to())
        .filter(callee -> graph.services().stream().noneMatch(each -> each.name().equals(callee)))
        .distinct()
        .forEach(role -> components.add(new Component(role, "data-store", nodesOf(role))));
    return components;
  }

  private Component component(String service) {
    Kind kind = graph.application().kindOf(service);
    List<NodeId> instances =
        kind instanceof Kind.External ? List.of() : services.instancesOf(service);
    return new Component(
        service,
        label(kind),
        instances.stream().map(cluster.guests()::machineOf).distinct().toList(),
        services
            .readyPods(service)
            .map(
                ready ->
                    new Pods(
                        (int) instances.stream().filter(Set.copyOf(ready)::contains).count(),
                        instances.size())));
  }

  @Override
  public List<Edge> edges() {
    return Stream.concat(
            entries().map(entry -> new Edge(USERS, entry)),
            graph.edges().stream().map(edge -> edge(edge.name())))
        .toList();
  }

  @Override
  public void read(Sink sink) {
    for (ServiceSettings service : graph.services()) {
      for (NodeId instance : services.instancesOf(service.name())) {
        ServiceNode node = services.node(instance);
        if (node != null && node.service().equals(service.name())) {
          node.dependencies()
              .forEach(each -> report(sink, edge(each.settings().name()), each.counters()));
          if (services.isEntry(instance)) {
            report(sink, new Edge(USERS, service.name()), node.counters().users());
          }
        }
      }
    }
  }

  private static void report(Sink sink, Edge edge, CallCounters counters) {
    long unsent = counters.failures() - counters.get(CallCounters.Counter.FAILED);
    sink.calls(edge, counters.durations(), unsent, counters.failures());
  }

  private Stream<String> entries() {
    return graph.services().stream()
        .map(ServiceSettings::name)
        .filter(name -> services.isEntry(graph.instancesOf(name).get(0)));
  }

  private List<NodeId> nodesOf(String role) {
    return cluster.scenario().topology().nodes().stream()
        .filter(node -> node.roleName().equals(role))
        .map(Topology.Node::id)
        .toList();
  }

  private static Edge edge(EdgeName name) {
    return new Edge(name.from(), name.to());
  }

  private static String label(Kind kind) {
    if (kind instanceof Kind.Ingress) {
      return "ingress";
    } else if (kind instanceof Kind.Cache) {
      return "cache";
    } else if (kind instanceof Kind.MessageQueue) {
      return "queue";
    } else if (kind instanceof Kind.External) {
      return "external";
    }
    return kind instanceof Kind.Prober ? "prober" : "service";
  }
}

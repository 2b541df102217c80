package dev.skew.system.service;

import dev.skew.observe.binding.PossibleSignals;
import dev.skew.world.application.Application;
import dev.skew.world.application.Component;
import dev.skew.world.application.Endpoint;
import dev.skew.world.application.Kind;
import dev.skew.world.application.Server;
import dev.skew.world.meter.Signal;
import dev.skew.world.service.EdgeSettings;
import dev.skew.world.service.ServiceGraph;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The series of signals that appear with their first event, such as those of an error status. */
final class ServiceSignals {

  /** The statuses that any service can answer with. */
  private static final List<String> STATUSES = List.of("200", "500", "503", "504");

  private static final List<String> RESULTS = List.of("success", "failure");

  private final ServiceGraph graph;
  private final Application application;
  private final PossibleSignals signals = new PossibleSignals();

  private ServiceSignals(ServiceGraph graph) {
    this.graph = graph;
    this.application = graph.application();
  }

  /** The series that an instance of a service can have. */
  static PossibleSignals possible(ServiceGraph graph, String service) {
    ServiceSignals all = new ServiceSignals(graph);
    Kind kind = graph.application().kindOf(service);
    if (kind instanceof Kind.Ingress ingress) {
      ingress.routes().forEach(route -> all.addRoute(ingress, route));
    } else if (kind instanceof Kind.Cache) {
      all.addLookups(service);
    } else if (kind instanceof Kind.Plain) {
      all.addRequests(service);
      all.addCalls(service);
      all.addMessages(service);
    }
    for (String role : graph.application().rolesOf(service)) {
      if (graph.application().kindOf(role) instanceof Kind.Cache) {
        all.addLookups(role);
      }
    }
    return all.signals;
  }

  private void addLookups(String cache) {
    signals.add(Signal.CACHE_LOOKUPS, List.of(cache), List.of("hit", "miss"));
  }

  private void addRequests(String service) {
    Set<String> statuses = statusesOf(service);
    if (application.serverOf(service).countsAbandoned() == Server.Abandoned.AS_499) {
      statuses.add("499");
    }
    if (application.endpointsOf(service).isEmpty()) {
      signals.addRequests(List.of(""), List.of(""), statuses);
    }
    for (Endpoint each : application.endpointsOf(service)) {
      signals.addRequests(List.of(each.method()), List.of(each.path()), statuses);
    }
    Server.Health health = application.serverOf(service).health();
    if (health.counted()) {
      signals.add(
          Signal.REQUEST_DURATION,
          List.of("GET"),
          List.of(health.path()),
          List.of("200", "503"),
          List.of(""));
    }
  }

  private void addCalls(String service) {
    for (EdgeSettings edge : graph.edgesFrom(service)) {
      String peer = edge.name().to();
      if (graph.instancesOf(peer).isEmpty()) {
        signals.addQueries(List.of(peer));
      } else {
        signals.addCalls(List.of(peer), statusesOf(peer));
      }
    }
  }

  private void addMessages(String service) {
    application
        .components()
        .forEach(
            (name, component) -> {
              if (component.kind() instanceof Kind.MessageQueue queue
                  && queue.consumer().equals(service)) {
                signals.add(Signal.MESSAGE_DURATION, List.of(name), RESULTS);
              }
            });
  }

  private void addRoute(Kind.Ingress ingress, Kind.Route route) {
    List<String> backend = List.of(route.to());
    List<String> servers = graph.instancesOf(route.to()).stream().map(NodeId::name).toList();
    Set<String> methods = new TreeSet<>(List.of("GET", "POST"));
    application.endpointsOf(route.to()).forEach(each -> methods.add(each.method()));
    Set<String> statuses = statusesOf(route.to());
    signals.add(Signal.INGRESS_SERVER_RESPONSES, backend, servers, statuses);
    statuses.add("502");
    if (application.noticesAbandonment(route.to())) {
      statuses.add("499");
    }
    signals.add(
        Signal.INGRESS_DURATION,
        List.of(ingress.host()),
        List.of(route.path()),
        backend,
        methods,
        statuses);
  }

  /** Any service may pass on the client errors of another, or be called with a wrong setting. */
  private Set<String> statusesOf(String service) {
    Set<String> statuses = new TreeSet<>(STATUSES);
    for (Component component : application.components().values()) {
      statuses.addAll(List.of("401", "404"));
      for (Endpoint endpoint : component.endpoints()) {
        endpoint.statuses().keySet().forEach(code -> statuses.add(code.toString()));
      }
    }
    if (application.kindOf(service) instanceof Kind.External) {
      statuses.add("429");
    }
    return statuses;
  }
}

package dev.skew.map.coverage;

import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.world.application.Component;
import dev.skew.world.application.Endpoint;
import dev.skew.world.application.Kind;
import dev.skew.world.application.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** How often the average request of a user calls each component, directly or through others. */
final class Usage {
  /** In the steps of an application, a call without an endpoint can go to any. */
  private static final String ANY_ENDPOINT = "";

  /**
   * The calls to one component per request.
   *
   * @param required the calls without which the request fails; at most the total
   */
  record Calls(double total, double required) {
    static final Calls NONE = new Calls(0, 0);

    /** A call that is made for a share of the requests, which fail without it. */
    static Calls required(double share) {
      return new Calls(share, share);
    }

    static Calls optional(double share) {
      return new Calls(share, 0);
    }

    private Calls plus(Calls other) {
      return new Calls(total + other.total, required + other.required);
    }

    /** A chain of calls is required only if each of its links is. */
    private Calls through(Calls link) {
      return new Calls(total * link.total, required * link.required);
    }
  }

  private record Callee(String service, String endpoint) {
    static Callee anyEndpointOf(String service) {
      return new Callee(service, ANY_ENDPOINT);
    }

    /** The share of the calls that one endpoint of the service handles. */
    double shareOf(Endpoint handler) {
      if (endpoint.equals(ANY_ENDPOINT)) {
        return handler.share();
      }
      return handler.name().equals(endpoint) ? 1 : 0;
    }
  }

  private final CallGraph graph;
  private final Map<String, Calls> ofUsers = new TreeMap<>();
  private final Map<Callee, Map<String, Calls>> visited = new HashMap<>(); // never iterated

  Usage(CallGraph graph, List<Workload> workloads) {
    this.graph = graph;
    double totalRate = workloads.stream().mapToDouble(Usage::rate).sum();
    for (Workload workload : workloads) {
      if (workload.targetName().equals(Workload.Target.SERVICES.label())) {
        String entry = Objects.requireNonNullElse(workload.entry(), graph.serviceNames().get(0));
        addCall(ofUsers, Callee.anyEndpointOf(entry), Calls.required(rate(workload) / totalRate));
      }
    }
  }

  Calls of(String component) {
    return ofUsers.getOrDefault(component, Calls.NONE);
  }

  /** The components that the requests of users call, however rarely. */
  Set<String> calledByUsers() {
    return ofUsers.keySet();
  }

  /** The components that some steps call, directly or through others. */
  Set<String> calledBy(List<Step> steps) {
    Map<String, Calls> sums = new TreeMap<>();
    addSteps(sums, steps, 1);
    return sums.keySet();
  }

  /** The consumer of a queue, and the components that it calls for a message. */
  Set<String> calledBy(Kind.MessageQueue queue) {
    return causedBy(new Callee(queue.consumer(), queue.endpoint())).keySet();
  }

  /** A closed workload has no fixed rate, so each session counts as one request per second. */
  private static double rate(Workload workload) {
    return workload.arrival() instanceof Workload.Arrival.Open open
        ? open.perSecond()
        : workload.arrival().sessions();
  }

  /** Adds a call, and all the calls that it causes, to the sums by component. */
  private void addCall(Map<String, Calls> sums, Callee callee, Calls link) {
    causedBy(callee)
        .forEach((component, calls) -> sums.merge(component, calls.through(link), Calls::plus));
  }

  /** By component, the calls that one request to a callee causes, including that request. */
  private Map<String, Calls> causedBy(Callee callee) {
    Map<String, Calls> known = visited.get(callee);
    if (known != null) {
      // In a cycle of calls, the sums are incomplete and still being added to.
      return new TreeMap<>(known);
    }
    Map<String, Calls> sums = new TreeMap<>();
    sums.put(callee.service(), Calls.required(1));
    visited.put(callee, sums);
    addCallsOutsideEndpoints(sums, callee.service());
    for (Endpoint endpoint : graph.application().endpointsOf(callee.service())) {
      addSteps(sums, endpoint.calls(), callee.shareOf(endpoint));
    }
    return sums;
  }

  private void addCallsOutsideEndpoints(Map<String, Calls> sums, String service) {
    Component component = graph.application().components().get(service);
    if (graph.application().kindOf(service) instanceof Kind.Ingress ingress) {
      for (var route : ingress.routes()) {
        addCall(sums, Callee.anyEndpointOf(route.to()), Calls.required(route.share()));
      }
    } else if (component == null) {
      addEdges(sums, service);
    } else if (component.endpoints().isEmpty()) {
      addSteps(sums, component.calls(), 1);
    }
  }

  private void addEdges(Map<String, Calls> sums, String service) {
    for (CallGraph.Call edge : graph.edges()) {
      if (edge.from().equals(service)) {
        Calls link = edge.optional() ? Calls.optional(edge.share()) : Calls.required(edge.share());
        addCall(sums, Callee.anyEndpointOf(edge.to()), link);
      }
    }
  }

  private void addSteps(Map<String, Calls> sums, List<Step> steps, double endpointShare) {
    for (Step step : steps) {
      double share = endpointShare * step.share();
      Calls link = step.optional() ? Calls.optional(share) : Calls.required(share);
      addCall(sums, new Callee(step.to(), step.endpoint()), link);
      if (!step.cachedIn().isEmpty()) {
        addCall(sums, Callee.anyEndpointOf(step.cachedIn()), Calls.optional(share));
      }
    }
  }
}

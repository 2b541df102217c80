package dev.skew.rehearse.tune;

import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.world.application.Component;
import dev.skew.world.application.Endpoint;
import dev.skew.world.application.Kind;
import dev.skew.world.application.Step;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The calls per second that the open workloads cause at each component. Calls behind a cache or a
 * queue are left out, so the rates err toward less load.
 */
final class CallRates {

  private static final String ANY_ENDPOINT = "";

  private record Flow(String endpoint, boolean isWrite) {}

  private final CallGraph graph;
  private final boolean isRetried;
  private final Map<String, Map<Flow, Double>> rates = new HashMap<>(); // never iterated

  /**
   * @param isRetried whether every call uses all its attempts
   */
  CallRates(Scenario system, CallGraph graph, boolean isRetried) {
    this.graph = graph;
    this.isRetried = isRetried;
    for (Workload each : system.workloads()) {
      if (each.arrival() instanceof Workload.Arrival.Open open && isSteadyUse(each, system)) {
        double rate = open.perSecond() * open.dailyFactor(system.start().toEpochMilli());
        String entry = Objects.requireNonNullElse(each.entry(), graph.serviceNames().get(0));
        add(entry, new Flow(ANY_ENDPOINT, false), rate * attempts(each.requests().retries()));
      }
    }
    // A service is listed after its callers.
    for (String service : graph.serviceNames()) {
      new LinkedHashMap<>(flowsTo(service)).forEach((flow, rate) -> passOn(service, flow, rate));
    }
  }

  double total(String component) {
    return flowsTo(component).values().stream().mapToDouble(Double::doubleValue).sum();
  }

  double writes(String store) {
    return flowsTo(store).getOrDefault(new Flow(ANY_ENDPOINT, /* isWrite= */ true), 0.0);
  }

  /** A plan leaves out the workloads that do not run in the middle of the scenario. */
  private static boolean isSteadyUse(Workload workload, Scenario system) {
    Duration middle = system.duration().dividedBy(2);
    return workload.targetName().equals(Workload.Target.SERVICES.label())
        && workload.start().compareTo(middle) <= 0
        && Objects.requireNonNullElse(workload.stop(), system.duration()).compareTo(middle) > 0;
  }

  private void passOn(String service, Flow flow, double rate) {
    List<Endpoint> endpoints = graph.application().endpointsOf(service);
    if (endpoints.isEmpty()) {
      stepsOf(service).forEach(step -> call(service, step, flow.isWrite, rate));
    }
    for (Endpoint each : endpoints) {
      boolean isNamed = each.name().equals(flow.endpoint);
      if (isNamed || flow.endpoint.equals(ANY_ENDPOINT)) {
        each.calls()
            .forEach(
                step -> call(service, step, each.isWrite(), isNamed ? rate : rate * each.share()));
      }
    }
  }

  private List<Step> stepsOf(String service) {
    Component component = graph.application().components().get(service);
    if (component == null) {
      return graph.edges().stream()
          .filter(edge -> edge.from().equals(service))
          .map(edge -> Step.of(edge.to(), edge.share(), edge.optional()))
          .toList();
    }
    return component.kind() instanceof Kind.Ingress ingress
        ? ingress.routes().stream().map(route -> Step.of(route.to(), route.share(), false)).toList()
        : component.calls();
  }

  private void call(String caller, Step step, boolean inheritsWrite, double rate) {
    boolean isWrite =
        step.access() == Step.Access.INHERITED ? inheritsWrite : step.access() == Step.Access.WRITE;
    CallGraph.Call edge =
        graph.edges().stream()
            .filter(each -> each.from().equals(caller) && each.to().equals(step.to()))
            .findFirst()
            .orElse(CallGraph.Call.DEFAULT);
    boolean isCached = !step.cachedIn().isEmpty() || edge.cache().mode() != CallGraph.CacheMode.OFF;
    // An ingress retries only connection errors, which an overload does not cause.
    int retries =
        graph.application().kindOf(caller) instanceof Kind.Ingress ? 0 : edge.retry().attempts();
    if (!isCached) {
      add(
          step.to(),
          new Flow(step.endpoint(), isWrite),
          rate * step.share() * step.times() * attempts(retries));
    }
  }

  private int attempts(int retries) {
    return isRetried ? 1 + retries : 1;
  }

  private void add(String component, Flow flow, double rate) {
    flowsTo(component).merge(flow, rate, Double::sum);
  }

  private Map<Flow, Double> flowsTo(String component) {
    return rates.computeIfAbsent(component, name -> new LinkedHashMap<>());
  }
}

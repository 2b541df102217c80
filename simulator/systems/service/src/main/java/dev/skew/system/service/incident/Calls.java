package dev.skew.system.service.incident;

import dev.skew.kernel.Searches;
import dev.skew.rehearse.incident.metrics.Curve;
import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.Scenario;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Which services call which. */
final class Calls {
  private final Map<String, Map<String, Curve>> callees = new TreeMap<>();

  /** The calls of a scenario, with the routes of its ingresses and the consumers of its queues. */
  static Calls of(Scenario scenario) {
    Calls calls = new Calls();
    for (CallGraph.Call each : scenario.machinery().services().edges()) {
      calls.add(Measured.nameOf(each.from()), Measured.nameOf(each.to()), Curve.EMPTY);
    }
    return calls;
  }

  /**
   * Adds a call, unless it is known.
   *
   * @param rate the rate per second; can be empty
   */
  void add(String caller, String callee, Curve rate) {
    if (!caller.equals(callee)) {
      callees.computeIfAbsent(caller, key -> new TreeMap<>()).putIfAbsent(callee, rate);
    }
  }

  /** These calls, and those of the other graph. */
  Calls and(Calls other) {
    other.callees.forEach(
        (caller, all) -> all.forEach((callee, rate) -> add(caller, callee, rate)));
    return this;
  }

  boolean isEmpty() {
    return callees.isEmpty();
  }

  boolean contains(String service) {
    return callees.containsKey(service)
        || callees.values().stream().anyMatch(each -> each.containsKey(service));
  }

  /** The callees of a service, with the rates of the calls. */
  Map<String, Curve> from(String caller) {
    return callees.getOrDefault(caller, Map.of());
  }

  /** Whether one calls the other, directly or not, and is not called by it. */
  boolean isAbove(String caller, String callee) {
    return reachable(caller).contains(callee) && !reachable(callee).contains(caller);
  }

  boolean isCalled(String callee, Collection<String> callers) {
    return callers.stream().anyMatch(each -> isAbove(each, callee));
  }

  /** A service, and those that it calls, directly or not. */
  Set<String> reachable(String caller) {
    return Searches.reachable(List.of(caller), each -> from(each).keySet().stream());
  }

  /** Orders services so that each comes before those that it is above. */
  List<String> inOrder(Collection<String> services) {
    return services.stream().sorted(Comparator.comparing(each -> -reachable(each).size())).toList();
  }
}

package dev.skew.system.service;

import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.tune.IncidentTarget;
import dev.skew.world.application.Kind;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.grammar.ChaosLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The services and calls of a scenario, as the incidents of the fault catalog refer to them. */
record ServiceTargets(ServiceScope services, FaultScope scope) {
  /** Good and bad releases share it, and it follows those that precede every course drill. */
  private static final String NEXT_VERSION = "v2.3.0";

  List<IncidentTarget> all() {
    List<IncidentTarget> all = new ArrayList<>();
    for (String service : services.names(Kind.Plain.class::isInstance)) {
      ChaosLine release =
          ChaosLine.chaos(RolloutFaults.Release.class)
              .with("service", service)
              .with("version", NEXT_VERSION);
      all.add(new IncidentTarget("service", service, valuesOf(service), release.toString()));
      for (String callee : services.callees(service, "")) {
        addCall(service, callee, all);
      }
    }
    for (String ingress : services.names(ServiceScope::hasTls)) {
      all.add(new IncidentTarget("tls", ingress, valuesOf(ingress)));
    }
    return all;
  }

  private void addCall(String caller, String callee, List<IncidentTarget> all) {
    Map<String, String> call = valuesOf(caller);
    call.put("dependency", callee);
    call.put("prefix", ServiceEnvironment.variableName(callee));
    all.add(new IncidentTarget("call", caller, call));
    if (services.hasPool(caller, callee)) {
      all.add(new IncidentTarget("pool", caller, call));
    }
    Map<String, String> called =
        Map.of("service", callee, "name", callee, "caller", objectOf(caller));
    all.add(new IncidentTarget("callee", callee, called));
    if (services.kindOf(callee) instanceof Kind.External) {
      all.add(new IncidentTarget("external", callee, called));
    }
  }

  private Map<String, String> valuesOf(String service) {
    return new TreeMap<>(
        Map.of("service", service, "object", objectOf(service), "version", NEXT_VERSION));
  }

  /** The arguments by which kubectl finds a service. */
  private String objectOf(String service) {
    return Placed.ofRole(ServiceSystem.ROLE, scope).stream()
        .filter(each -> each.program().equals(service))
        .map(each -> "deployment/" + each.workload() + " -n " + each.namespace())
        .findFirst()
        .orElse("deployment/" + service);
  }
}

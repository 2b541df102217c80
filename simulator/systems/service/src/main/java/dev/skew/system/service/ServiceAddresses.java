package dev.skew.system.service;

import dev.skew.rehearse.scenario.ComposeAddress;
import dev.skew.rehearse.scenario.ComposeFacts;
import dev.skew.world.application.Kind;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.service.ServiceGraph;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The environment variables that hold the addresses of what a service calls. */
record ServiceAddresses(ServiceGraph graph, String service, ComposeFacts compose) {

  static ComposeFacts composeOf(FaultScope scope) {
    return scope.find(ComposeFacts.class).orElse(ComposeFacts.NONE);
  }

  /** The variable that the Compose file has for a callee, or else one such as {@code DB_HOST}. */
  ComposeAddress of(String callee) {
    return compose.addressesOf(service).stream()
        .filter(each -> each.to().equals(callee))
        .findFirst()
        .orElseGet(
            () ->
                new ComposeAddress(
                    ServiceEnvironment.variableName(callee, compose) + "_HOST",
                    compose.ownName(callee),
                    callee));
  }

  /** The configured values. Only the services of a Compose project show them. */
  Map<String, String> values() {
    Map<String, String> values = new LinkedHashMap<>();
    all().forEach(each -> values.putIfAbsent(each.variable(), each.value()));
    return values;
  }

  /**
   * Requires that a value leads to the configured server of a variable.
   *
   * @param value null for the configured one
   * @throws IllegalArgumentException if it leads elsewhere
   */
  void requireConfigured(String variable, @Nullable String value) {
    if (value != null
        && all().stream()
            .filter(each -> each.variable().equals(variable))
            .noneMatch(each -> each.isSameServer(value, compose.ownName(each.to())))) {
      throw new IllegalArgumentException(
          "another server in %s is not supported in the simulation; the Compose file has %s"
              .formatted(variable, values().get(variable)));
    }
  }

  private List<ComposeAddress> all() {
    List<ComposeAddress> all = new ArrayList<>(compose.addressesOf(service));
    if (compose.isPresent() && graph.application().kindOf(service) instanceof Kind.Plain) {
      graph.edgesFrom(service).forEach(edge -> all.add(of(edge.name().to())));
    }
    return all;
  }
}

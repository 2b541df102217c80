package dev.skew.rehearse.simulation;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.check.StoreView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The deployed systems of a run, with the queries that span all of them. */
final class Deployments {

  private final List<Deployment> deployments = new ArrayList<>();

  private final Map<Class<?>, Optional<?>> found = new HashMap<>(); // never iterated

  void add(Deployment deployment) {
    found.clear();
    deployments.add(deployment);
  }

  List<Deployment> all() {
    return Collections.unmodifiableList(deployments);
  }

  Deployment ofRole(String role) {
    return deployments.stream()
        .filter(each -> each.system().name().equals(role))
        .findFirst()
        .orElseThrow();
  }

  <T> Optional<T> find(Class<T> type, Scenario scenario) {
    Optional<?> known = found.get(type);
    if (known == null) {
      known = search(type, scenario);
      found.put(type, known);
    }
    return known.map(type::cast);
  }

  private Optional<?> search(Class<?> type, Scenario scenario) {
    List<Object> parts = new ArrayList<>();
    for (Deployment each : deployments) {
      parts.addAll(List.of(each, each.health()));
      each.system()
          .section()
          .ifPresent(own -> parts.add(scenario.machinery().section(own.defaults().getClass())));
    }
    return parts.stream().filter(type::isInstance).findFirst();
  }

  boolean holds(String key, String value) {
    for (Deployment each : deployments) {
      StoreView data = each.checks().map(Deployment.Checks::data).orElse(null);
      if (data != null
          && each.members().stream().anyMatch(node -> data.values(node, key).contains(value))) {
        return true;
      }
    }
    return false;
  }

  long estimatedBytes() {
    return deployments.stream().mapToLong(each -> each.health().estimatedBytes()).sum();
  }
}

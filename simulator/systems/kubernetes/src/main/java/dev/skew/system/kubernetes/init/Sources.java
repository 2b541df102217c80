package dev.skew.system.kubernetes.init;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The objects in a team's manifests. */
final class Sources {

  private final Map<String, Map<String, Source>> byKind = new LinkedHashMap<>();
  private final List<Source> duplicates = new ArrayList<>();

  /**
   * Of two definitions, the first counts unless it is only a patch. An object that a controller has
   * created is described by its owner, unless that is an operator's own kind.
   */
  void add(Source source) {
    boolean isDerived =
        source.kind().matches("Pod|ReplicaSet|Job|ReplicationController")
            && !source.value().itemsAt("metadata", "ownerReferences").isEmpty();
    if (isDerived) {
      return;
    }
    byKind
        .computeIfAbsent(source.kind(), key -> new LinkedHashMap<>())
        .merge(
            source.namespace() + "/" + source.name(),
            source,
            (first, second) -> {
              duplicates.add(second);
              return isComplete(first) || !isComplete(second) ? first : second;
            });
  }

  static boolean isComplete(Source workload) {
    return workload.containers().stream().anyMatch(each -> !each.textAt("image").isEmpty());
  }

  Set<String> kinds() {
    return byKind.keySet();
  }

  List<Source> duplicates() {
    return duplicates;
  }

  List<Source> ofKind(String kind) {
    return List.copyOf(byKind.getOrDefault(kind, Map.of()).values());
  }

  /** The object that another refers to by name. */
  Optional<Source> find(String kind, String name, Source from) {
    Map<String, Source> all = byKind.getOrDefault(kind, Map.of());
    return Optional.ofNullable(all.get(from.namespace() + "/" + name))
        .or(
            () ->
                all.values().stream()
                    .filter(each -> each.name().equals(name) && each.isBeside(from))
                    .findFirst());
  }

  /** The services that select the pods of a workload. */
  List<Source> servicesOf(Source workload) {
    return ofKind("Service").stream()
        .filter(each -> each.isBeside(workload))
        .filter(each -> workload.hasLabels(each.value().at("spec", "selector")))
        .toList();
  }

  Optional<Source> autoscalerOf(Source workload) {
    return ofKind("HorizontalPodAutoscaler").stream()
        .filter(each -> each.isBeside(workload))
        .filter(
            each -> each.value().textAt("spec", "scaleTargetRef", "name").equals(workload.name()))
        .findFirst();
  }
}

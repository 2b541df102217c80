package dev.skew.system.kubernetes.rest;

import dev.skew.kernel.text.InvalidDataException;
import dev.skew.system.kubernetes.api.Scalable;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.kubectl.Resource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Writes and reads the subresource {@code scale} of a workload. */
final class Scales {

  static final List<String> REPLICAS = List.of("spec", "replicas");

  private Scales() {}

  static Map<String, Object> of(Resource workload) {
    Map<String, Object> metadata = Trees.copy(workload.body().get("metadata"));
    metadata
        .keySet()
        .retainAll(List.of("name", "namespace", "uid", "resourceVersion", "creationTimestamp"));
    String selector =
        Trees.copy(Trees.get(workload.body(), "spec", "selector", "matchLabels"))
            .entrySet()
            .stream()
            .map(Object::toString)
            .collect(Collectors.joining(","));
    Object desired = Objects.requireNonNull(Trees.get(workload.body(), "spec", "replicas"));
    Object current =
        Objects.requireNonNullElse(Trees.get(workload.body(), "status", "replicas"), 0);
    return Document.of("autoscaling/v1", "Scale")
        .put("metadata", metadata)
        .put("spec", Trees.map("replicas", desired))
        .put("status", Trees.map("replicas", current, "selector", selector))
        .toMap();
  }

  /** Clients leave out a zero, but a malformed body must not scale a workload down. */
  static long desiredReplicas(Object scale) {
    Object spec = Trees.get(scale, "spec");
    if (!(scale instanceof Map<?, ?>) || (spec != null && !(spec instanceof Map<?, ?>))) {
      throw StatusException.badRequest("a Scale and its spec must be objects");
    }
    Object given = Objects.requireNonNullElse(Trees.get(spec, "replicas"), 0L);
    if (!(given instanceof Long || given instanceof Integer)) {
      throw invalidReplicas(
          "\"" + given + "\"", "must be an integer from 0 to " + Scalable.MAX_REPLICAS);
    }
    long count = ((Number) given).longValue();
    if (count < 0) {
      throw invalidReplicas(count, "must be greater than or equal to 0");
    }
    if (count > Scalable.MAX_REPLICAS) {
      throw invalidReplicas(
          count, "the simulation is limited to " + Scalable.MAX_REPLICAS + " replicas");
    }
    return count;
  }

  private static InvalidDataException invalidReplicas(Object value, String problem) {
    return new InvalidDataException(
        List.copyOf(REPLICAS), "Invalid value: " + value + ": " + problem);
  }
}

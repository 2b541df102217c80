package dev.skew.system.kubernetes.api;

import dev.skew.kernel.text.YamlData;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Common changes of a manifest. Each returns the changed manifest, which is validated. */
public final class Edits {
  private Edits() {}

  public static Manifest scale(Manifest workload, int replicas) {
    return workload.patched(Trees.nest(List.of("spec", "replicas"), (long) replicas));
  }

  /** Applies a strategic merge patch to the pod template. */
  public static Manifest template(Manifest workload, Map<String, Object> patch) {
    return workload.patched(Trees.nest(workload.key().kind().templatePath(), patch));
  }

  /** Applies a strategic merge patch to one container of the pod template. */
  public static Manifest container(Manifest workload, String name, Map<String, Object> patch) {
    return template(
        workload,
        Trees.nest(
            List.of("spec", "containers"), List.of(Trees.with(patch, List.of("name"), name))));
  }

  /** Sets an environment variable of a container, or removes it for null. */
  public static Manifest variable(
      Manifest workload, String container, String name, @Nullable String value) {
    Map<String, Object> item =
        value == null
            ? Trees.map("name", name, "$patch", "delete")
            : Trees.map("name", name, "value", value, "valueFrom", YamlData.Null.VALUE);
    return container(workload, container, Trees.map("env", List.of(item)));
  }

  /** Replaces the whole pod template. */
  public static Manifest replaceTemplate(Manifest workload, Map<String, Object> template) {
    return workload.replacedBy(
        Trees.with(workload.tree(), workload.key().kind().templatePath(), template));
  }

  /** Starts a rollout that changes nothing else, as {@code kubectl rollout restart} does. */
  public static Manifest restart(Manifest workload, long epochSeconds) {
    return template(
        workload,
        Trees.nest(
            List.of("metadata", "annotations", "kubectl.kubernetes.io/restartedAt"),
            Instant.ofEpochSecond(epochSeconds).toString()));
  }

  public static Manifest cordon(Manifest node, boolean isUnschedulable) {
    return node.patched(
        Trees.nest(List.of("spec", "unschedulable"), isUnschedulable ? true : YamlData.Null.VALUE));
  }
}

package dev.skew.system.kubernetes.rest;

import dev.skew.kernel.text.YamlData;
import dev.skew.system.kubernetes.api.Autoscaler;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.kubectl.Documents;
import dev.skew.system.kubernetes.kubectl.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The HorizontalPodAutoscaler of autoscaling/v1, which has fields only for CPU. As in Kubernetes
 * ({@code pkg/apis/autoscaling/v1/conversion.go}), annotations carry the rest, so that an update in
 * this version loses nothing.
 */
final class AutoscalerV1 {

  static final String API_VERSION = "autoscaling/v1";
  static final String CPU_TARGET = "targetCPUUtilizationPercentage";

  private static final String CPU_CURRENT = "currentCPUUtilizationPercentage";
  private static final String METRICS = "autoscaling.alpha.kubernetes.io/metrics";
  private static final String CURRENT_METRICS = "autoscaling.alpha.kubernetes.io/current-metrics";
  private static final String CONDITIONS = "autoscaling.alpha.kubernetes.io/conditions";
  private static final String BEHAVIOR = "autoscaling.alpha.kubernetes.io/behavior";
  private static final List<String> ANNOTATIONS = List.of("metadata", "annotations");

  private AutoscalerV1() {}

  static Map<String, Object> fromVersion2(Map<String, Object> object) {
    Map<String, Object> annotations = ownAnnotations(object);
    Map<String, Object> spec = Trees.copy(object.get("spec"));
    List<Object> others = new ArrayList<>();
    for (Object metric : items(spec.remove("metrics"))) {
      Object percent = Trees.get(metric, "resource", "target", "averageUtilization");
      if (isCpu(metric) && percent != null) {
        spec.putIfAbsent(CPU_TARGET, percent);
      } else {
        others.add(oldMetric(metric, "targetAverageUtilization", percent));
      }
    }
    annotate(annotations, METRICS, others);
    Object behavior = spec.remove("behavior");
    if (behavior != null) {
      annotations.put(BEHAVIOR, Documents.inline(withKeys(behavior, Character::toUpperCase)));
    }

    Map<String, Object> converted = Trees.copy(object);
    converted.put("apiVersion", API_VERSION);
    converted.put("spec", spec);
    converted.put("status", oldStatus(Trees.copy(object.get("status")), annotations));
    return Trees.with(converted, ANNOTATIONS, annotations.isEmpty() ? null : annotations);
  }

  private static Object oldStatus(Map<String, Object> status, Map<String, Object> annotations) {
    List<Object> current = new ArrayList<>();
    for (Object metric : items(status.remove("currentMetrics"))) {
      Object percent = Trees.get(metric, "resource", "current", "averageUtilization");
      if (isCpu(metric) && percent != null) {
        status.put(CPU_CURRENT, percent);
      }
      current.add(oldMetric(metric, "currentAverageUtilization", percent));
    }
    annotate(annotations, CURRENT_METRICS, current);
    annotate(annotations, CONDITIONS, items(status.remove("conditions")));
    // This version requires both.
    status.putIfAbsent("currentReplicas", 0L);
    status.putIfAbsent("desiredReplicas", 0L);
    return status;
  }

  /** Only the server sets the status, so it is dropped. */
  static Map<String, Object> toVersion2(Object object) {
    Map<String, Object> spec = Trees.copy(Trees.get(object, "spec"));
    List<Object> metrics = new ArrayList<>();
    items(annotation(object, METRICS).orElse(null)).forEach(each -> metrics.add(newMetric(each)));
    Object percent = spec.remove(CPU_TARGET);
    if (percent != null || metrics.isEmpty()) {
      metrics.add(cpuMetric(percent));
    }
    spec.put("metrics", metrics);
    annotation(object, BEHAVIOR)
        .filter(Map.class::isInstance)
        .ifPresent(behavior -> spec.put("behavior", withKeys(behavior, Character::toLowerCase)));

    Map<String, Object> converted = Trees.copy(object);
    converted.put("apiVersion", Kind.AUTOSCALER.apiVersion());
    converted.put("spec", spec);
    converted.remove("status");
    Map<String, Object> annotations = ownAnnotations(object);
    return Trees.with(converted, ANNOTATIONS, annotations.isEmpty() ? null : annotations);
  }

  static Object cpuMetric(@Nullable Object percent) {
    return Autoscaler.utilizationMetric(
        "cpu", percent == null ? (long) Autoscaler.DEFAULT_PERCENT : percent);
  }

  /** Any other kind of metric is left for the validation of the manifest to refuse. */
  private static Object newMetric(Object old) {
    Object name = Trees.get(old, "resource", "name");
    Object percent = Trees.get(old, "resource", "targetAverageUtilization");
    return name == null || percent == null ? old : Autoscaler.utilizationMetric(name, percent);
  }

  private static Object oldMetric(Object metric, String key, @Nullable Object percent) {
    Map<String, Object> resource = Trees.copy(Trees.get(metric, "resource"));
    resource.keySet().retainAll(List.of("name"));
    return Trees.map("type", "Resource", "resource", Trees.with(resource, List.of(key), percent));
  }

  private static boolean isCpu(Object metric) {
    return "cpu".equals(Trees.get(metric, "resource", "name"));
  }

  private static Map<String, Object> ownAnnotations(Object object) {
    Map<String, Object> annotations = Trees.copy(Trees.get(object, "metadata", "annotations"));
    annotations.keySet().removeAll(List.of(METRICS, CURRENT_METRICS, CONDITIONS, BEHAVIOR));
    return annotations;
  }

  private static void annotate(Map<String, Object> annotations, String key, List<?> items) {
    if (!items.isEmpty()) {
      annotations.put(key, Documents.inline(items));
    }
  }

  private static Optional<Object> annotation(Object object, String key) {
    try {
      return Optional.ofNullable(Trees.get(object, "metadata", "annotations", key))
          .map(text -> YamlData.parse(text.toString()));
    } catch (IllegalArgumentException e) {
      throw StatusException.badRequest("the annotation " + key + " is not valid JSON");
    }
  }

  /** The annotation of the behavior has Go's names of fields, and null for those that are unset. */
  private static Object withKeys(Object value, IntUnaryOperator initial) {
    if (value instanceof List<?> items) {
      return items.stream().map(item -> withKeys(item, initial)).toList();
    }
    if (!(value instanceof Map<?, ?>)) {
      return value;
    }
    Map<String, Object> renamed = new TreeMap<>();
    Trees.copy(value)
        .forEach(
            (key, field) -> {
              if (field != YamlData.Null.VALUE && !key.isEmpty()) {
                renamed.put(
                    (char) initial.applyAsInt(key.charAt(0)) + key.substring(1),
                    withKeys(field, initial));
              }
            });
    return renamed;
  }

  private static List<?> items(@Nullable Object list) {
    return list instanceof List<?> items ? items : List.of();
  }
}

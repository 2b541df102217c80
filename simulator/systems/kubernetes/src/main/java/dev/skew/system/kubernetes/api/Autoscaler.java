package dev.skew.system.kubernetes.api;

import dev.skew.kernel.SimTime;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** A horizontal pod autoscaler on the utilization of CPU or memory. */
public final class Autoscaler extends ObjectWithStatus<Autoscaler.Spec, Autoscaler.Status> {
  /** The CPU target of an autoscaler that states none. */
  public static final int DEFAULT_PERCENT = 80;

  private static final long DEFAULT_DOWN_WINDOW_NANOS = 5 * SimTime.MINUTE;

  /**
   * The bounds and targets of scaling.
   *
   * @param percents the target utilization of the requests, by resource
   * @param hasBehavior whether {@code behavior} is set, which selects other limits for scaling up
   */
  public record Spec(
      ObjectKind targetKind,
      String targetName,
      int min,
      int max,
      Map<String, Integer> percents,
      boolean hasBehavior,
      long upWindowNanos,
      long downWindowNanos) {
    static Spec read(Fields spec) {
      Fields target = spec.required().at("scaleTargetRef").required();
      int min = spec.at("minReplicas").count(1, Scalable.MAX_REPLICAS);
      Map<String, Integer> percents = new TreeMap<>();
      for (Fields metric : spec.at("metrics").items()) {
        metric.at("type").choice("Resource");
        percents.put(
            metric.at("resource", "name").required().choice("cpu", "memory"),
            metric.at("resource", "target", "averageUtilization").required().count(1, 10_000));
      }
      if (percents.isEmpty()) {
        percents.put(
            "cpu",
            spec.at("targetCPUUtilizationPercentage")
                .ifPresent(each -> each.count(1, 10_000))
                .orElse(DEFAULT_PERCENT));
      }
      return new Spec(
          ObjectKind.titled(target.at("kind").choice("Deployment", "StatefulSet")).orElseThrow(),
          target.at("name").name(),
          min,
          spec.at("maxReplicas").required().count(min, Scalable.MAX_REPLICAS),
          Collections.unmodifiableMap(percents),
          spec.at("behavior").isPresent(),
          spec.at("behavior", "scaleUp", "stabilizationWindowSeconds").nanos(0),
          spec.at("behavior", "scaleDown", "stabilizationWindowSeconds")
              .optionalNanos()
              .orElse(DEFAULT_DOWN_WINDOW_NANOS));
    }
  }

  /**
   * The result of the last evaluation.
   *
   * @param percents the current utilization of each resource that could be measured
   */
  public record Status(int current, int desired, Map<String, Integer> percents) {}

  Autoscaler(Manifest manifest) {
    super(manifest, fields -> Spec.read(fields.at("spec")), new Status(0, 0, Map.of()));
  }

  public ObjectKey target() {
    return key().sibling(spec().targetKind(), spec().targetName());
  }

  /** A target of utilization, as the manifest has it. */
  public static Object utilizationMetric(Object resource, Object percent) {
    Object target = Trees.map("type", "Utilization", "averageUtilization", percent);
    return Trees.map("type", "Resource", "resource", Trees.map("name", resource, "target", target));
  }
}

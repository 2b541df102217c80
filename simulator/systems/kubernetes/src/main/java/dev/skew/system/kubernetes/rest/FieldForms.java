package dev.skew.system.kubernetes.rest;

import dev.skew.kernel.text.YamlData;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.kubectl.Kind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Converts between fields as a scenario may write them and as the Kubernetes schema requires them.
 */
final class FieldForms {

  /** A scenario can have numbers in these fields, but typed clients accept only text. */
  private static final Set<String> TEXTS =
      Set.of(
          "name",
          "key",
          "labels",
          "annotations",
          "selector",
          "matchLabels",
          "nodeSelector",
          "command",
          "args",
          "value",
          "values",
          "requests",
          "limits",
          "hard",
          "sizeLimit",
          "divisor");

  /**
   * Required fields that Skew can do without, by the key of their parent. Each has the value that
   * the simulation assumes, or is empty if it has none.
   */
  private static final Map<String, Map<String, Object>> REQUIRED =
      Map.of(
          "containerStatuses", Map.of("imageID", ""),
          "nodeInfo",
              Map.of(
                  "architecture",
                  "amd64",
                  "operatingSystem",
                  "linux",
                  "bootID",
                  "",
                  "machineID",
                  "",
                  "systemUUID",
                  "",
                  "kernelVersion",
                  "",
                  "containerRuntimeVersion",
                  "",
                  "kubeProxyVersion",
                  ""),
          "scaleTargetRef", Map.of("kind", "Deployment"),
          "metrics", Map.of("type", "Resource"),
          "target", Map.of("type", "Utilization"),
          "topologySpreadConstraints", Map.of("maxSkew", 1L, "whenUnsatisfiable", "DoNotSchedule"),
          "preferredDuringSchedulingIgnoredDuringExecution", Map.of("weight", 1L));

  private FieldForms() {}

  static Map<String, Object> served(Kind kind, Object object) {
    Map<String, Object> body = Trees.copy(served("", object, /* isText= */ false));
    if (kind == Kind.CONFIG_MAP) {
      body.computeIfPresent("data", (key, data) -> served(key, data, /* isText= */ true));
    }
    return body;
  }

  private static Object served(String key, Object value, boolean isText) {
    if (value instanceof List<?> items) {
      return items.stream().map(item -> served(key, item, isText)).toList();
    }
    if (!(value instanceof Map<?, ?>)) {
      return isText && value != YamlData.Null.VALUE ? value.toString() : value;
    }
    Map<String, Object> fields = Trees.copy(value);
    fields.replaceAll((name, field) -> served(name, field, isText || TEXTS.contains(name)));
    REQUIRED.getOrDefault(key, Map.of()).forEach(fields::putIfAbsent);
    return fields;
  }

  /**
   * Restores the numbers that were served as text, which would otherwise count as changes of a
   * template.
   */
  static Object asStored(Object value, @Nullable Object stored) {
    if (value instanceof List<?> items) {
      return IntStream.range(0, items.size())
          .mapToObj(i -> asStored(items.get(i), Trees.item(stored, i)))
          .toList();
    }
    if (value instanceof Map<?, ?>) {
      Map<String, Object> fields = Trees.copy(value);
      fields.replaceAll((key, field) -> asStored(field, Trees.get(stored, key)));
      return fields;
    }
    return stored != null && value.equals(stored.toString()) ? stored : value;
  }
}

package dev.skew.system.kubernetes.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.system.kubernetes.api.ApiException;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.fault.Configurations;
import dev.skew.system.kubernetes.kubectl.Documents;
import dev.skew.system.kubernetes.kubectl.Kind;
import dev.skew.system.kubernetes.kubectl.ObjectView;
import dev.skew.system.kubernetes.kubectl.Resource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Completes an object with what real clients rely on, and the simulated kubectl does not. */
final class ServedObjects {

  private ServedObjects() {}

  static Resource of(ObjectView view, Resource object) {
    Map<String, Object> body = complete(object.kind(), object.body());
    if (object.text("metadata.uid").isEmpty()) {
      String identity = object.namespace() + "/" + object.reference();
      body =
          Trees.with(
              body,
              List.of("metadata", "uid"),
              UUID.nameUUIDFromBytes(identity.getBytes(UTF_8)).toString());
    }
    body =
        Trees.with(body, Configurations.LAST_APPLIED_PATH, lastApplied(view, object).orElse(null));
    return new Resource(object.kind(), object.name(), body, object.cells());
  }

  /** An object as the schema of its kind requires it. */
  static Map<String, Object> complete(Kind kind, Object object) {
    Map<String, Object> body = FieldForms.served(kind, object);
    return switch (kind) {
      case POD -> withDefault(body, Map.of(), "spec", "securityContext"); // for kubectl debug
      case STATEFUL_SET -> withDefault(body, "", "spec", "serviceName");
      case ENDPOINT_SLICE -> withDefault(body, List.of(), "endpoints");
      case GROUPED_EVENT -> withDefault(body, eventTime(body), "eventTime");
      case AUTOSCALER -> inVersion2(body);
      default -> body;
    };
  }

  private static Map<String, Object> withDefault(
      Map<String, Object> body, Object value, String... path) {
    return Trees.get(body, path) == null ? Trees.with(body, List.of(path), value) : body;
  }

  /** Clients parse this time only with microseconds. */
  private static String eventTime(Map<String, Object> event) {
    return String.valueOf(event.get("deprecatedFirstTimestamp")).replace("Z", ".000000Z");
  }

  /**
   * A manifest can have the CPU target of autoscaling/v1, or no target. Both are a metric in v2.
   */
  private static Map<String, Object> inVersion2(Map<String, Object> autoscaler) {
    Object percent = Trees.get(autoscaler, "spec", AutoscalerV1.CPU_TARGET);
    return withDefault(
        Trees.with(autoscaler, List.of("spec", AutoscalerV1.CPU_TARGET), null),
        List.of(AutoscalerV1.cpuMetric(percent)),
        "spec",
        "metrics");
  }

  /** The configuration from which kubectl computes what to remove, as it would have written it. */
  private static Optional<String> lastApplied(ObjectView view, Resource object) {
    KubernetesCluster cluster = view.hosts().premises().find(KubernetesCluster.class).orElse(null);
    ApiObject<?> stored = object.key().flatMap(view.store()::find).orElse(null);
    if (cluster == null || stored == null || stored.owner().isPresent()) {
      return Optional.empty();
    }
    try {
      Map<String, Object> last = Trees.copy(Configurations.last(stored, cluster.settings()));
      Map<String, Object> metadata = Trees.copy(last.get("metadata"));
      metadata.putIfAbsent("annotations", Map.of());
      if (object.kind().isNamespaced()) {
        metadata.put("namespace", object.namespace());
      }
      return Optional.of(last)
          .filter(each -> !each.isEmpty())
          .map(each -> Documents.inline(Trees.with(each, List.of("metadata"), metadata)) + "\n");
    } catch (ApiException e) {
      return Optional.ofNullable(stored.annotations().get(Configurations.LAST_APPLIED));
    }
  }
}

package dev.skew.system.kubernetes.rest;

import static dev.skew.system.kubernetes.kubectl.Resource.map;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.RemoteApi.Request;
import dev.skew.rehearse.shell.RemoteApi.Response;
import dev.skew.system.kubernetes.api.Resources;
import dev.skew.system.kubernetes.api.StatusReason;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.kubectl.Kind;
import dev.skew.system.kubernetes.kubectl.ObjectView;
import dev.skew.system.kubernetes.kubectl.Resource;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The API of metrics-server, with the figures of {@code kubectl top}. */
record Usage(ObjectCache cache) {

  static final String API_VERSION = "metrics.k8s.io/v1beta1";

  Response handle(Request request, Target target) {
    ObjectView view = cache.view();
    List<Map<String, Object>> found =
        cache.list(target.kind()).stream()
            .filter(target.selector(request))
            .flatMap(each -> metrics(view, each).stream())
            .toList();
    String kind = target.kind().title() + "Metrics";
    if (target.isCollection()) {
      Document list =
          Document.of(API_VERSION, kind + "List").put("metadata", Map.of()).put("items", found);
      return Formats.json(200, list.toMap());
    }
    if (found.isEmpty()) {
      throw StatusException.of(
          StatusReason.NotFound,
          "%s.metrics.k8s.io \"%s\" not found"
              .formatted(kind.toLowerCase(Locale.ROOT), target.name()));
    }
    return Formats.json(200, found.get(0));
  }

  /** Returns empty if the object reports no usage. */
  private Optional<Map<String, Object>> metrics(ObjectView view, Resource object) {
    if (object.kind() == Kind.NODE) {
      return view.nodeUsage(object).map(used -> header(object).put("usage", amounts(used)).toMap());
    }
    List<?> containers = containers(view, object);
    return containers.isEmpty()
        ? Optional.empty()
        : Optional.of(header(object).put("containers", containers).toMap());
  }

  private Document header(Resource object) {
    String now = Instant.ofEpochSecond(cache.clock().nowNanos() / SimTime.SECOND).toString();
    Map<String, Object> metadata = Trees.copy(object.body().get("metadata"));
    metadata.keySet().retainAll(List.of("name", "namespace", "labels"));
    metadata.put("creationTimestamp", now);
    return Document.of(API_VERSION, object.kind().title() + "Metrics")
        .put("metadata", metadata)
        .put("timestamp", now)
        .put("window", "15s");
  }

  private static List<?> containers(ObjectView view, Resource pod) {
    return pod.text("spec.nodeName").isEmpty()
        ? List.of()
        : view.usage(pod).entrySet().stream()
            .map(each -> map("name", each.getKey(), "usage", amounts(each.getValue())))
            .toList();
  }

  private static Map<String, Object> amounts(Resources used) {
    return map("cpu", used.milliCpu() + "m", "memory", (used.memoryBytes() >> 10) + "Ki");
  }
}

package dev.skew.system.kubernetes.cluster;

import dev.skew.kernel.text.YamlData;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.Namespace;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.PodRestartPolicy;
import dev.skew.system.kubernetes.api.Trees;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a scenario may leave out of its manifests. */
public final class Shorthand {
  private static final String REGISTRY = "registry.example/";
  private static final String TAG = "v2.1.0";

  private Shorthand() {}

  /** Gives a workload a selector, labels, a container and an image, all named after it. */
  public static Object expand(Object data) {
    ObjectKind kind =
        ObjectKind.titled(String.valueOf(Trees.get(data, "kind"))).orElse(ObjectKind.NAMESPACE);
    List<String> template = kind.templatePath();
    if (template.isEmpty() || !(Trees.get(data, "metadata", "name") instanceof String name)) {
      return data;
    }
    boolean isTask = kind == ObjectKind.JOB || kind == ObjectKind.CRON_JOB;
    List<String> labels = path(template, "metadata", "labels");
    Object selected = Trees.get(data, "spec", "selector", "matchLabels");
    Object full = orElse(data, labels, selected == null ? Trees.map("app", name) : selected);
    if (isTask) {
      full = orElse(full, path(template, "spec", "restartPolicy"), PodRestartPolicy.NEVER.label());
    } else {
      full =
          orElse(
              full,
              List.of("spec", "selector"),
              Trees.map("matchLabels", Objects.requireNonNullElse(at(full, labels), Map.of())));
    }
    List<String> containers = path(template, "spec", "containers");
    full = orElse(full, containers, List.of(Map.of()));
    return at(full, containers) instanceof List<?> list
        ? Trees.with(full, containers, list.stream().map(each -> container(each, name)).toList())
        : full;
  }

  private static Object container(Object given, String workload) {
    Object named = orElse(given, List.of("name"), workload);
    return orElse(named, List.of("image"), imageOf(String.valueOf(Trees.get(named, "name"))));
  }

  /** The image of a program, unless a manifest names another. */
  public static String imageOf(String program) {
    return REGISTRY + program + ":" + TAG;
  }

  private static List<String> path(List<String> start, String... more) {
    return Stream.concat(start.stream(), Stream.of(more)).toList();
  }

  private static @Nullable Object at(Object tree, List<String> path) {
    return Trees.get(tree, path.toArray(String[]::new));
  }

  /** Adds a value, unless there is one or the way to it is invalid, which the reader reports. */
  private static Object orElse(Object tree, List<String> path, Object value) {
    for (int length = 0; length < path.size(); length++) {
      Object parent = at(tree, path.subList(0, length));
      if (parent != null && parent != YamlData.Null.VALUE && !(parent instanceof Map<?, ?>)) {
        return tree;
      }
    }
    return at(tree, path) == null ? Trees.with(tree, path, value) : tree;
  }

  /**
   * Puts the objects in their namespaces, and adds those namespaces and a service for each
   * deployment and stateful set that has none.
   */
  static List<Manifest> complete(List<Manifest> given, String namespace) {
    List<Manifest> all =
        new ArrayList<>(given.stream().map(each -> Manifest.read(each.tree(), namespace)).toList());
    Set<ObjectKey> keys =
        all.stream().map(Manifest::key).collect(Collectors.toSet()); // never iterated
    for (KubernetesSettings.Use use : KubernetesSettings.containersOf(all)) {
      ObjectKey key = use.workload().key().sibling(ObjectKind.SERVICE, use.workload().key().name());
      if (KubernetesSettings.isServer(use.workload().key().kind())
          && KubernetesSettings.serviceOf(use, all).isEmpty()
          && keys.add(key)) {
        String port = Integer.toString(use.container().mainPort());
        Object spec =
            Trees.map(
                "selector",
                use.labels(),
                "ports",
                List.of(Trees.map("port", 80L, "targetPort", Long.valueOf(port))));
        all.add(Manifest.read(Manifest.of(key, Map.of(), Map.of(), spec).tree(), namespace));
      }
    }
    for (String name :
        Stream.concat(
                Stream.of(Namespace.DEFAULT, namespace),
                all.stream().map(each -> each.key().namespace()))
            .toList()) {
      ObjectKey key = new ObjectKey(ObjectKind.NAMESPACE, "", name);
      if (!name.isEmpty() && keys.add(key)) {
        all.add(Manifest.of(key, Map.of(), Map.of(), Map.of()));
      }
    }
    all.sort(Comparator.comparing(each -> each.key().kind()));
    return all;
  }
}

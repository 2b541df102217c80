package dev.skew.system.kubernetes.kubectl;

import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.Trees;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An object as the API server returns it.
 *
 * @param body maps with sorted keys, lists and scalars
 * @param cells its row in {@code kubectl get -o wide}
 */
public record Resource(Kind kind, String name, Map<String, Object> body, List<String> cells) {

  static final String NONE = "<none>";

  /**
   * An object with only the fields that all kinds have.
   *
   * @param namespace ignored for a kind that has none
   * @param created empty if it is unknown
   */
  static Resource of(Kind kind, String namespace, String name, String created) {
    return new Resource(
            kind, name, map("apiVersion", kind.apiVersion(), "kind", kind.title()), List.of())
        .set("metadata.name", name)
        .set("metadata.creationTimestamp", Statuses.unlessEmpty(created))
        .set("metadata.namespace", Optional.of(namespace).filter(each -> kind.isNamespaced()));
  }

  /** A map of alternating keys and values. Empty maps, lists and optionals are left out. */
  public static Map<String, Object> map(Object... pairs) {
    Map<String, Object> map = new TreeMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      Object value =
          pairs[i + 1] instanceof Optional<?> optional ? optional.orElse(null) : pairs[i + 1];
      if (value != null && !value.equals(List.of()) && !value.equals(Map.of())) {
        map.put((String) pairs[i], value);
      }
    }
    return map;
  }

  /** Sets the field at a dotted path while the object is built, unless the value is empty. */
  @SuppressWarnings("unchecked") // Only maps are stored above a field.
  Resource set(String path, Object value) {
    List<String> keys = List.of(path.split("\\."));
    Map<String, Object> field = map(keys.get(keys.size() - 1), value);
    if (!field.isEmpty()) {
      Map<String, Object> parent = body;
      for (String key : keys.subList(0, keys.size() - 1)) {
        parent = (Map<String, Object>) parent.computeIfAbsent(key, absent -> map());
      }
      parent.putAll(field);
    }
    return this;
  }

  /** The same object with more cells in its row. */
  Resource row(Object... more) {
    return new Resource(
        kind,
        name,
        body,
        Stream.concat(cells.stream(), Stream.of(more).map(String::valueOf)).toList());
  }

  /** The values at a path, separated by commas. */
  public String text(String path) {
    return JsonPath.select(path, body).stream()
        .map(Documents::inline)
        .collect(Collectors.joining(","));
  }

  /** Fills in a JSONPath template. */
  String render(String template) {
    return JsonPath.render(template, body);
  }

  /** Returns an empty string for a kind that has none. */
  public String namespace() {
    return Objects.toString(Trees.get(body, "metadata", "namespace"), "");
  }

  /** Returns empty if a simulated cluster does not store objects of its kind. */
  public Optional<ObjectKey> key() {
    return kind.stored().map(stored -> new ObjectKey(stored, namespace(), name));
  }

  /** The names of the containers of a pod. */
  public List<String> containers() {
    return JsonPath.select(".spec.containers[*].name", body).stream()
        .map(Object::toString)
        .toList();
  }

  public Map<String, String> labels() {
    Map<String, String> labels = new TreeMap<>();
    Trees.copy(Trees.get(body, "metadata", "labels"))
        .forEach((key, value) -> labels.put(key, value.toString()));
    return labels;
  }

  String labelText(String separator) {
    return labels().isEmpty()
        ? NONE
        : labels().entrySet().stream().map(Object::toString).collect(Collectors.joining(separator));
  }

  /** Its kind and name, as in {@code deployment.apps/web}. */
  public String reference() {
    return kind.qualified() + "/" + name;
  }
}

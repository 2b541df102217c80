package dev.skew.system.kubernetes.rest;

import dev.skew.rehearse.shell.RemoteApi.Request;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.kubectl.Kind;
import dev.skew.system.kubernetes.kubectl.Resource;
import dev.skew.system.kubernetes.kubectl.Selectors;
import java.util.List;
import java.util.function.Predicate;

/**
 * What the path and the selectors of a request refer to.
 *
 * @param namespace empty for all namespaces, or for a kind that has none
 * @param name empty for a collection
 * @param subresource the subresource, such as {@code scale}; empty for the object itself
 */
record Target(Kind kind, String namespace, String name, String subresource, Conversion conversion) {

  /**
   * @param path the segments after the group and the version
   */
  static Target parse(List<Kind> kinds, List<String> path, Conversion conversion) {
    boolean hasNamespace = path.size() > 2 && path.get(0).equals("namespaces");
    List<String> rest = hasNamespace ? path.subList(2, path.size()) : path;
    Kind kind =
        kinds.stream()
            .filter(each -> each.plural().equals(rest.get(0)))
            .filter(each -> each.isNamespaced() ? hasNamespace || rest.size() == 1 : !hasNamespace)
            .findFirst()
            .orElseThrow(() -> StatusException.unknownPath(rest.get(0)));
    return new Target(
        kind,
        hasNamespace ? path.get(1) : "",
        rest.size() > 1 ? rest.get(1) : "",
        rest.size() > 2 ? rest.get(2) : "",
        conversion);
  }

  boolean isCollection() {
    return name.isEmpty();
  }

  Target named(String other) {
    return new Target(kind, namespace, other, "", conversion);
  }

  boolean contains(Resource resource) {
    return (namespace.isEmpty() || namespace.equals(resource.namespace()))
        && (name.isEmpty() || name.equals(resource.name()));
  }

  Predicate<Resource> selector(Request request) {
    return Selectors.labels(request.parameter("labelSelector"))
        .and(Selectors.fields(request.parameter("fieldSelector"), kind))
        .and(this::contains);
  }

  /** The key of an object of a kind that can be changed. */
  ObjectKey key() {
    return new ObjectKey(
        kind.stored().orElseThrow(() -> StatusException.unsupported("changing " + kind.resource())),
        namespace,
        name);
  }
}

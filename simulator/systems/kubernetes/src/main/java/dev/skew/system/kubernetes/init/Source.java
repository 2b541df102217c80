package dev.skew.system.kubernetes.init;

import dev.skew.kernel.text.YamlValue;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Products;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An object in a team's manifests.
 *
 * @param namespace empty if it names none
 */
record Source(String kind, String namespace, String name, YamlValue value) {

  static Source of(YamlValue value) {
    return new Source(
        value.textAt("kind"),
        value.textAt("metadata", "namespace"),
        value.textAt("metadata", "name"),
        value);
  }

  /** An object without a namespace can be installed in any. */
  boolean isBeside(Source other) {
    return namespace.equals(other.namespace) || namespace.isEmpty() || other.namespace.isEmpty();
  }

  /** The template of its pods; for a pod, the pod. */
  YamlValue template() {
    YamlValue template =
        kind.equals("CronJob")
            ? value.at("spec", "jobTemplate", "spec", "template")
            : value.at("spec", "template");
    return template == null ? value : template;
  }

  /** Its containers, starting with the one that is the application and not a sidecar. */
  List<YamlValue> containers() {
    return template().itemsAt("spec", "containers").stream()
        .sorted(
            Comparator.comparing(Source::isSidecar)
                .thenComparing(each -> !each.textAt("name").equals(name)))
        .toList();
  }

  private static boolean isSidecar(YamlValue container) {
    return Products.byImage(container.textAt("image"))
        .or(() -> Products.byName(container.textAt("name")))
        .filter(
            each -> each.kind() != Product.Kind.SIMULATED && each.kind() != Product.Kind.DATABASE)
        .map(each -> each.kind() != Product.Kind.BROKER && each.kind() != Product.Kind.CACHE)
        .orElse(false);
  }

  /** Whether its pods have all labels of a map, which must not be empty. */
  boolean hasLabels(@Nullable YamlValue wanted) {
    Map<String, YamlValue> labels = wanted == null ? Map.of() : wanted.peekEntries();
    return !labels.isEmpty()
        && labels.entrySet().stream()
            .allMatch(each -> label(each.getKey()).equals(each.getValue().textAt()));
  }

  String label(String key) {
    return template().textAt("metadata", "labels", key);
  }

  /** The entries of a config map or a secret, as text. */
  Map<String, String> data() {
    Map<String, String> data = new TreeMap<>();
    for (String field : List.of("data", "stringData")) {
      boolean isEncoded = kind.equals("Secret") && field.equals("data");
      Optional.ofNullable(value.at(field))
          .map(YamlValue::peekEntries)
          .orElse(Map.of())
          .forEach((key, each) -> data.put(key, isEncoded ? decode(each.textAt()) : each.textAt()));
    }
    return data;
  }

  /** Where an entry of {@link #data} is. */
  YamlValue entry(String key) {
    return Stream.of("stringData", "data")
        .flatMap(field -> Stream.ofNullable(value.at(field, key)))
        .findFirst()
        .orElse(value);
  }

  private static String decode(String base64) {
    try {
      return new String(Base64.getMimeDecoder().decode(base64), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      return "";
    }
  }

  @Override
  public String toString() {
    return kind + " " + name;
  }
}

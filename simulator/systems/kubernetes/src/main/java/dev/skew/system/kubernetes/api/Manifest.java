package dev.skew.system.kubernetes.api;

import dev.skew.kernel.text.InvalidDataException;
import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.YamlNodes;
import dev.skew.rehearse.simulation.UnsimulatedSetting;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The desired state of an object, with defaults and without what the server maintains.
 *
 * @param tree data as in {@link YamlData}, which must not be changed
 */
public record Manifest(ObjectKey key, Map<String, Object> tree) {
  /** The fields of the metadata that a manifest keeps. */
  public static final List<String> METADATA = List.of("name", "namespace", "labels", "annotations");

  /**
   * Reads and validates a manifest.
   *
   * @param namespace applies if it names none
   * @throws InvalidDataException if it is invalid
   */
  public static Manifest read(Object data, String namespace) {
    Fields given = new Fields(data, List.of());
    Fields title = given.at("kind").required();
    ObjectKind kind =
        ObjectKind.titled(title.text())
            .orElseThrow(
                () ->
                    title.invalid(
                        "the kind %s is not simulated%s"
                            .formatted(
                                YamlNodes.shorten(title.text()),
                                Suggestions.hint(title.text(), ObjectKind.titles()))));
    Map<String, Object> tree = Schema.of(kind).normalize(given);
    Fields metadata = new Fields(tree, List.of()).at("metadata");
    ObjectKey key =
        new ObjectKey(
            kind,
            metadata.at("namespace").ifPresent(Fields::name).orElse(namespace),
            metadata.at("name").name());
    Map<String, Object> kept = Trees.copy(metadata.value());
    kept.keySet().retainAll(METADATA);
    kept.compute("namespace", (name, old) -> key.namespace().isEmpty() ? null : key.namespace());
    kept.values().removeIf(Map.of()::equals);
    tree.remove("status");
    tree.putAll(Map.of("apiVersion", kind.apiVersion(), "kind", kind.title(), "metadata", kept));
    Manifest manifest =
        new Manifest(key, kind == ObjectKind.SECRET ? ConfigData.encode(tree) : tree);
    if (tree.get("spec") instanceof Map<?, ?>) {
      // Only input has this limit: a mirrored group of machines can be larger.
      manifest.fields().at("spec", "replicas").count(0, Scalable.MAX_REPLICAS);
    }
    manifest.preview();
    return manifest;
  }

  /**
   * Checks data that has only real fields of Kubernetes, some of which {@link #read} would call
   * unknown.
   *
   * @throws InvalidDataException if Skew does not simulate one of them
   */
  public static void requireSimulated(ObjectKind kind, Object data) {
    Schema.of(kind).requireListed(new Fields(data, List.of()));
  }

  /** A manifest that a controller derives from a valid one. */
  public static Manifest of(
      ObjectKey key, Map<String, String> labels, Map<String, String> annotations, Object spec) {
    Map<String, Object> metadata =
        Trees.map(
            "name",
            key.name(),
            "namespace",
            key.namespace(),
            "labels",
            labels,
            "annotations",
            annotations);
    metadata.values().removeIf(value -> value.equals("") || value.equals(Map.of()));
    return new Manifest(
        key,
        Trees.map(
            "apiVersion",
            key.kind().apiVersion(),
            "kind",
            key.kind().title(),
            "metadata",
            metadata,
            "spec",
            spec));
  }

  /** The object that it describes, outside any cluster. */
  public ApiObject<?> preview() {
    return key.kind().create(this);
  }

  /** The fields that it sets, and that are accepted but not simulated. */
  public List<UnsimulatedSetting> ignoredFields() {
    Stream<UnsimulatedSetting> withAnyValue =
        Schema.of(key.kind())
            .ignored(fields())
            .map(name -> new UnsimulatedSetting(name, key.toString(), ""));
    return Stream.concat(withAnyValue, IgnoredValues.of(key, fields())).toList();
  }

  /** The value at a path of keys. */
  public @Nullable Object get(String... path) {
    return Trees.get(tree, path);
  }

  /** A copy with one value set or, for null, removed. It is not validated. */
  public Manifest with(List<String> path, @Nullable Object value) {
    return new Manifest(key, Trees.with(tree, path, value));
  }

  /** A copy with the defaults that {@link #read} adds, which the manifest of a machine lacks. */
  public Manifest withDefaults() {
    return replacedBy(tree);
  }

  /** A copy after a strategic merge patch. */
  public Manifest patched(Object patch) {
    return replacedBy(Patches.strategic(key.kind(), tree, patch));
  }

  /**
   * The same object with other data.
   *
   * @throws InvalidDataException if the data is invalid or describes another object
   */
  public Manifest replacedBy(Object data) {
    Manifest other = read(data, key.namespace());
    if (!other.key.equals(key)) {
      throw new InvalidDataException(
          List.of("metadata"), "the kind, name and namespace are immutable");
    }
    return other;
  }

  Fields fields() {
    return new Fields(tree, List.of());
  }
}

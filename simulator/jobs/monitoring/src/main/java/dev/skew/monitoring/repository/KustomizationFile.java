package dev.skew.monitoring.repository;

import dev.skew.kernel.text.YamlValue;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The paths in a {@code kustomization.yaml}, which start in its directory. */
public record KustomizationFile(YamlValue root) {
  public static final List<String> NAMES =
      List.of("kustomization.yaml", "kustomization.yml", "Kustomization");

  private static final String RESOURCE_KEYS =
      "resources|bases|components|generators|transformers|validators";
  private static final String FILE_KEYS =
      "paths?|files|envs?|crds|configurations|patches(StrategicMerge)?|.*FilePath";
  private static final String REMOTE = "(?is).*://.*|git::.*|[\\w.-]+@.*|github\\.com[/:].*";

  /** Something outside the file that a build needs. */
  public record Reference(Kind kind, String path, int line) {
    /** What a path names. */
    public enum Kind {
      /** A manifest, a transformer, or the directory of another kustomization. */
      RESOURCE,
      /** A patch or data. It may also be a value that only looks like a path. */
      FILE,
      /** A remote file or a chart. */
      DOWNLOAD
    }
  }

  public static boolean is(String path) {
    return NAMES.contains(FileNames.last(path));
  }

  /** Files, directories of other kustomizations, and remote addresses. */
  public List<String> resources() {
    return itemsAt("resources", "bases")
        .map(YamlValue::textAt)
        .filter(path -> !path.isEmpty())
        .toList();
  }

  public List<String> components() {
    return itemsAt("components").map(YamlValue::textAt).toList();
  }

  public List<String> patchFiles() {
    return itemsAt("patches", "patchesStrategicMerge", "patchesJson6902")
        .flatMap(each -> fileOf(each).stream())
        .toList();
  }

  /** Returns empty for a patch that is written in the kustomization itself. */
  public static Optional<String> fileOf(YamlValue patch) {
    return Optional.of(patch.textAt("path") + patch.textAt())
        .filter(path -> !path.isEmpty() && !path.contains("\n"));
  }

  /** All references, in the order of the file. The root can also be a built-in transformer. */
  public List<Reference> references() {
    return referencesIn("", root).toList();
  }

  /** The key is that of the value, or of the list that holds it. */
  private static Stream<Reference> referencesIn(String key, YamlValue value) {
    String path = value.textAt();
    boolean isRemote =
        (key.matches(RESOURCE_KEYS) || key.matches(FILE_KEYS)) && path.matches(REMOTE);
    if (isRemote || key.matches("helmChart(s|InflationGenerator)")) {
      return Stream.of(new Reference(Reference.Kind.DOWNLOAD, path, value.line()));
    }
    if (key.matches(FILE_KEYS) && path.matches(".*\\.\\w+")) {
      // A generator can put a key before the path.
      return Stream.of(
          new Reference(Reference.Kind.FILE, path.replaceFirst(".*=", ""), value.line()));
    }
    if (key.matches(RESOURCE_KEYS) && value.isScalar() && !value.isEmpty()) {
      return Stream.of(new Reference(Reference.Kind.RESOURCE, path, value.line()));
    }
    return Stream.concat(
        value.itemsAt().stream().flatMap(each -> referencesIn(key, each)),
        value.peekEntries().entrySet().stream()
            .flatMap(each -> referencesIn(each.getKey(), each.getValue())));
  }

  private Stream<YamlValue> itemsAt(String... keys) {
    return Stream.of(keys).flatMap(key -> root.itemsAt(key).stream());
  }
}

package dev.skew.setup.read;

import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.KustomizationFile;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A kustomization, with all files that it refers to. */
final class Kustomization {

  private static final int MAX_FILES = 10_000;
  private static final String RESOURCE_KEYS =
      "resources|bases|components|generators|transformers|validators";
  private static final String FILE_KEYS =
      "paths?|files|envs?|crds|configurations|patches(StrategicMerge)?|.*FilePath";
  private static final String REMOTE = "(?is).*://.*|git::.*|[\\w.-]+@.*|github\\.com[/:].*";

  /** The keys without which its resources are still the same system. */
  private static final String HARMLESS_KEYS =
      "apiVersion|kind|metadata|resources|bases|namespace|images|labels|common\\w+|buildMetadata";

  private final Documents documents;
  private final List<SourceFile> resources = new ArrayList<>();
  private final Set<String> included = new HashSet<>();
  private final List<String> incomplete = new ArrayList<>();
  private final List<Reference> references = new ArrayList<>();
  private boolean onlyListsResources = true;

  /** A path in a kustomization. Unless it names a resource, it may be no file at all. */
  private record Reference(SourceFile from, int line, String path, boolean isResource) {
    Optional<SourceFile> file() {
      return isResource ? partAt(from, path) : Optional.ofNullable(from.filesAt(path).get(""));
    }

    String asMissing() {
      return "%s:%d: %s does not exist; if a script or a pipeline generates it, create it first"
          .formatted(from.name(), line, path);
    }
  }

  Kustomization(SourceFile file, Documents documents) {
    this.documents = documents;
    visit(file);
  }

  static boolean is(SourceFile file) {
    return KustomizationFile.is(file.path());
  }

  /** The manifests that it and its bases list. */
  List<SourceFile> resources() {
    return List.copyOf(resources);
  }

  /** The names of its resources, patches and bases. */
  Set<String> includedNames() {
    return Set.copyOf(included);
  }

  /** The name of the first file that needs a chart, or a remote or missing file. */
  Optional<String> incompleteFile() {
    return incomplete.stream().findFirst();
  }

  /** The files that it refers to, directly or not, in the order in which they are listed. */
  List<SourceFile> referencedFiles() {
    return references.stream().flatMap(each -> each.file().stream()).toList();
  }

  /** The problem of the first resource that does not exist. */
  Optional<String> missingResource() {
    return references.stream()
        .filter(each -> each.isResource && each.file().isEmpty())
        .map(Reference::asMissing)
        .findFirst();
  }

  /** The problems of the files that an error names, and that do not exist. */
  List<String> missingFilesIn(String error) {
    return references.stream()
        .filter(each -> error.contains(FileNames.last(each.path)) && each.file().isEmpty())
        .map(Reference::asMissing)
        .toList();
  }

  /** Whether its resources describe the system without being rendered. */
  boolean onlyListsResources() {
    return onlyListsResources;
  }

  private void visit(SourceFile file) {
    if (is(file) && documents.of(file).isEmpty()) {
      onlyListsResources = false; // it is invalid
    }
    for (YamlValue document : documents.of(file)) {
      boolean isTransformer = document.textAt("apiVersion").equals("builtin");
      if (is(file) || isTransformer) {
        onlyListsResources &=
            document.peekEntries().keySet().stream().allMatch(key -> key.matches(HARMLESS_KEYS));
        visit(file, "", document);
      }
    }
  }

  /** The key is that of the value, or of the list that holds it. */
  private void visit(SourceFile file, String key, YamlValue value) {
    String path = value.textAt();
    boolean isRemote =
        (key.matches(RESOURCE_KEYS) || key.matches(FILE_KEYS)) && path.matches(REMOTE);
    if (isRemote || key.matches("helmChart(s|InflationGenerator)")) {
      incomplete.add(file.name());
    } else if (!value.isScalar()) {
      value.itemsAt().forEach(each -> visit(file, key, each));
      value.peekEntries().forEach((inner, each) -> visit(file, inner, each));
    } else if (key.matches(FILE_KEYS) && path.matches(".*\\.\\w+")) {
      // A generator can put a key before the path.
      references.add(new Reference(file, value.line(), path.replaceFirst(".*=", ""), false));
      if (path.matches(".*\\.(ya?ml|json)")) {
        file.sibling(path).ifPresent(each -> included.add(each.name()));
      }
    } else if (key.matches(RESOURCE_KEYS) && !value.isEmpty()) {
      references.add(new Reference(file, value.line(), path, true));
      include(file, path);
    }
  }

  /** The path names a file, or the directory of another kustomization. */
  private static Optional<SourceFile> partAt(SourceFile from, String path) {
    return Stream.concat(Stream.of(""), KustomizationFile.NAMES.stream().map(name -> "/" + name))
        .flatMap(each -> from.sibling(path + each).stream())
        .findFirst();
  }

  private void include(SourceFile from, String path) {
    Optional<SourceFile> part = partAt(from, path);
    if (part.isEmpty() || included.size() > MAX_FILES) {
      incomplete.add(from.name());
    } else if (included.add(part.get().name())) {
      if (!is(part.get())) {
        resources.add(part.get());
      }
      visit(part.get());
    }
  }
}

package dev.skew.setup.read;

import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.KustomizationFile;
import dev.skew.monitoring.repository.KustomizationFile.Reference;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A kustomization, with all files that it refers to. */
final class Kustomization {

  private static final int MAX_FILES = 10_000;

  private final SourceFile root;
  private final Documents documents;
  private final List<SourceFile> resources = new ArrayList<>();
  private final Map<String, SourceFile> included = new LinkedHashMap<>();
  private final List<String> incomplete = new ArrayList<>();
  private final List<Link> links = new ArrayList<>();

  /** A local path in a kustomization. */
  private record Link(SourceFile from, Reference to) {
    boolean isResource() {
      return to.kind() == Reference.Kind.RESOURCE;
    }

    Optional<SourceFile> file() {
      return isResource()
          ? partAt(from, to.path())
          : Optional.ofNullable(from.filesAt(to.path()).get(""));
    }

    String asMissing() {
      return "%s:%d: %s does not exist; if a script or a pipeline generates it, create it first"
          .formatted(from.name(), to.line(), to.path());
    }
  }

  Kustomization(SourceFile file, Documents documents) {
    this.root = file;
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
    return Set.copyOf(included.keySet());
  }

  /** The name of the first file that needs a chart, or a remote or missing file. */
  Optional<String> incompleteFile() {
    return incomplete.stream().findFirst();
  }

  /** The first of it and its bases that cannot be parsed, and so can list any file. */
  Optional<SourceFile> invalidFile() {
    return files().stream()
        .filter(each -> is(each) && documents.of(each).isEmpty())
        .filter(each -> documents.firstProblem(each).isPresent())
        .findFirst();
  }

  /** The files that it refers to, directly or not, in the order in which they are listed. */
  List<SourceFile> referencedFiles() {
    return links.stream().flatMap(each -> each.file().stream()).toList();
  }

  /** The problem of the first resource that does not exist. */
  Optional<String> missingResource() {
    return links.stream()
        .filter(each -> each.isResource() && each.file().isEmpty())
        .map(Link::asMissing)
        .findFirst();
  }

  /** The problems of the files that an error names, and that do not exist. */
  List<String> missingFilesIn(String error) {
    return links.stream()
        .filter(each -> error.contains(FileNames.last(each.to.path())) && each.file().isEmpty())
        .map(Link::asMissing)
        .toList();
  }

  /** Its own file, and its resources, patches and bases. */
  List<SourceFile> files() {
    return Stream.concat(Stream.of(root), included.values().stream()).toList();
  }

  private void visit(SourceFile file) {
    for (YamlValue document : documents.of(file)) {
      if (is(file) || document.textAt("apiVersion").equals("builtin")) {
        new KustomizationFile(document).references().forEach(each -> follow(file, each));
      }
    }
  }

  private void follow(SourceFile from, Reference reference) {
    if (reference.kind() == Reference.Kind.DOWNLOAD) {
      incomplete.add(from.name());
      return;
    }
    links.add(new Link(from, reference));
    if (reference.kind() == Reference.Kind.RESOURCE) {
      include(from, reference.path());
    } else if (reference.path().matches(".*\\.(ya?ml|json)")) {
      from.sibling(reference.path()).ifPresent(each -> included.put(each.name(), each));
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
    } else if (included.putIfAbsent(part.get().name(), part.get()) == null) {
      if (!is(part.get())) {
        resources.add(part.get());
      }
      visit(part.get());
    }
  }
}

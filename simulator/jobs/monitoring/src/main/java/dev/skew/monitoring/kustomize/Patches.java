package dev.skew.monitoring.kustomize;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.ConfigTree.Mapping;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.KustomizationFile;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Repository;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Applies the patches of kustomizations. */
final class Patches {
  private static final List<String> BUILT_IN =
      List.of(
          "Deployment",
          "StatefulSet",
          "DaemonSet",
          "ReplicaSet",
          "CronJob",
          "Job",
          "Pod",
          "Service");

  private final Repository repository;
  private final Set<Origin> consumed = new TreeSet<>();

  Patches(Repository repository) {
    this.repository = repository;
  }

  /**
   * Whether a manifest is a patch that is now part of its target, or a target that a patch has
   * deleted.
   */
  boolean hasConsumed(Manifest manifest) {
    return consumed.contains(manifest.file().origin());
  }

  List<Resource> apply(List<ConfigFile> entries, List<Resource> resources) {
    List<Resource> result = resources;
    for (ConfigFile entry : entries) {
      Optional<PatchTarget> target = entry.part("target").map(PatchTarget::new);
      List<ConfigFile> documents = documentsOf(entry);
      if (documents.isEmpty()) {
        result = mark(entry, target, result);
      }
      for (ConfigFile patch : documents) {
        Predicate<Resource> isTarget =
            target.isPresent() ? target.get()::selects : each -> isNamedBy(patch, each);
        result =
            result.stream()
                .flatMap(
                    each -> isTarget.test(each) ? applyOne(patch, each).stream() : Stream.of(each))
                .toList();
      }
    }
    return result;
  }

  /** Marks the objects that the replacements and transformers of a kustomization may change. */
  List<Resource> markUnapplied(ConfigFile settings, List<Resource> resources) {
    Stream<ConfigFile> replacements =
        settings.items("replacements").stream()
            .flatMap(each -> documentsOf(each).stream())
            .flatMap(each -> Stream.concat(Stream.of(each), each.items().stream()))
            .flatMap(each -> each.items("targets").stream());
    Stream<ConfigFile> transformers =
        settings.items("transformers").stream()
            .flatMap(each -> Stream.concat(Stream.of(each), documentsOf(each).stream()));
    List<Resource> result = resources;
    for (ConfigFile change : Stream.concat(replacements, transformers).toList()) {
      result =
          mark(
              change,
              change.part("select").or(() -> change.part("target")).map(PatchTarget::new),
              result);
    }
    return result;
  }

  private static List<Resource> mark(
      ConfigFile change, Optional<PatchTarget> target, List<Resource> resources) {
    return resources.stream()
        .map(
            each ->
                target.isEmpty() || target.get().selects(each) ? each.unsettledBy(change) : each)
        .toList();
  }

  private List<ConfigFile> documentsOf(ConfigFile entry) {
    if (entry.has("target") && !entry.has("patch") && !entry.has("path")) {
      return List.of();
    }
    ConfigFile inline = entry.part("patch").orElse(entry);
    return KustomizationFile.fileOf(entry.root())
        .map(path -> repository.parse(FileNames.resolve(entry.id(), path)))
        .orElseGet(
            () ->
                inline.root().isScalar()
                    ? Repository.parse(inline, inline.text())
                    : List.of(inline));
  }

  private static boolean isNamedBy(ConfigFile patch, Resource resource) {
    String namespace = patch.text("metadata", "namespace");
    return patch.text("kind").equals(resource.kind())
        && resource.identifiers("name").anyMatch(patch.text("metadata", "name")::equals)
        && (namespace.isEmpty()
            || resource
                .identifiers("namespace")
                .anyMatch(each -> each.isEmpty() || each.equals(namespace)));
  }

  /** Returns empty if the patch deletes the object. */
  private Optional<Resource> applyOne(ConfigFile patch, Resource resource) {
    if (patch.root().isList()) {
      Optional<Mapping> result = Optional.of(resource.tree());
      for (ConfigFile operation : patch.items()) {
        result = result.flatMap(new JsonPatch(operation)::apply);
      }
      return Optional.of(
          result
              .map(each -> resource.patchedBy(patch, each))
              .orElseGet(() -> resource.unsettledBy(patch)));
    }
    if (!resource.holdsFiles() && !KustomizationFile.is(patch.id())) {
      consumed.add(patch.origin());
    }
    Mapping change = ConfigTree.mapOf(patch);
    if (MergePatch.deletes(change)) {
      consumed.add(resource.stated().file().origin());
      return Optional.empty();
    }
    if (change.entries().get("metadata") instanceof Mapping metadata) {
      change = change.with("metadata", metadata.without("name").without("namespace"));
    }
    change = change.without("kind").without("apiVersion").without(MergePatch.DIRECTIVE);
    return Optional.of(
        resource.patchedBy(
            patch,
            new MergePatch(BUILT_IN.contains(resource.kind())).apply(resource.tree(), change)));
  }
}

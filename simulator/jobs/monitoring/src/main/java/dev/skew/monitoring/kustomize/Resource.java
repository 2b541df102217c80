package dev.skew.monitoring.kustomize;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.ConfigTree.Mapping;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Provenance;
import dev.skew.monitoring.repository.Subject;
import dev.skew.runs.input.BadInputException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * An object on its way through kustomizations.
 *
 * @param patches the patches that were applied, in order
 * @param unapplied the changes that could not be applied
 */
record Resource(
    Manifest stated, Mapping tree, List<ConfigFile> patches, List<ConfigFile> unapplied) {
  static Resource of(Manifest stated) {
    return new Resource(stated, ConfigTree.mapOf(stated.file()), List.of(), List.of());
  }

  String kind() {
    return tree.textAt("kind");
  }

  boolean holdsFiles() {
    return kind().equals("ConfigMap") || kind().equals("Secret");
  }

  /** Its current and its original name or namespace, either of which a patch can use. */
  Stream<String> identifiers(String key) {
    return Stream.of(tree.textAt("metadata", key), stated.file().text("metadata", key));
  }

  Resource with(Mapping changed) {
    return new Resource(stated, changed, patches, unapplied);
  }

  /** Merges a value into the object at a path of keys. */
  Resource with(ConfigTree value, String... keys) {
    ConfigTree change = value;
    for (int i = keys.length - 1; i > 0; i--) {
      change = ConfigTree.emptyMap(value.origin()).with(keys[i], change);
    }
    return with(
        new MergePatch(/* mergesLists= */ false)
            .apply(tree, ConfigTree.emptyMap(value.origin()).with(keys[0], change)));
  }

  Resource patchedBy(ConfigFile patch, Mapping result) {
    return new Resource(
        stated, result, Stream.concat(patches.stream(), Stream.of(patch)).toList(), unapplied);
  }

  Resource unsettledBy(ConfigFile change) {
    return new Resource(
        stated, tree, patches, Stream.concat(unapplied.stream(), Stream.of(change)).toList());
  }

  /** The document that has its rules, if it has any. After a JSON patch of them, it is a copy. */
  ConfigFile source() {
    ConfigFile written =
        patches.stream()
            .filter(each -> each.has("spec", "groups"))
            .reduce(stated.source(), (first, last) -> last);
    if (!written.has("spec", "groups")) {
      return written;
    }
    return patches.stream()
        .filter(patch -> patch.items().stream().anyMatch(Resource::changesRules))
        .reduce((first, last) -> last)
        .map(
            patch ->
                new Mapping(tree.entries(), patch.origin())
                    .toFile(
                        written.id(),
                        written.subjects(),
                        written.isTemplate() || patch.isTemplate()))
        .orElse(written);
  }

  /** Environments that differ only in annotations, such as links, share their rules. */
  private static boolean changesRules(ConfigFile operation) {
    String path = operation.text("path");
    return path.startsWith("/spec") && !path.contains("/annotations");
  }

  Manifest toManifest() {
    ConfigFile file = stated.file();
    Provenance provenance =
        unapplied.stream()
            .findFirst()
            .map(
                each ->
                    each.origin().says("may change the object in a way that Skew does not follow"))
            .map(stated.provenance()::doubting)
            .orElse(stated.provenance());
    if (tree.equals(ConfigTree.mapOf(file))) {
      return new Manifest(file, source(), provenance, unapplied);
    }
    Set<Subject> subjects = new TreeSet<>(file.subjects());
    patches.forEach(each -> subjects.addAll(each.subjects()));
    boolean isTemplate = file.isTemplate() || patches.stream().anyMatch(ConfigFile::isTemplate);
    try {
      return new Manifest(
          tree.toFile(file.id(), subjects, isTemplate), source(), provenance, unapplied);
    } catch (BadInputException e) {
      // Without its aliases, the object can exceed the limits of the parser.
      return new Manifest(
          file,
          source(),
          provenance.doubting(file.origin().says("is too large to apply its kustomizations")),
          List.of(file));
    }
  }
}

package dev.skew.monitoring.repository;

import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.evidence.Placeholders;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What is known of the names and labels of objects, after their kustomizations were applied. */
public final class Overlays {
  private final Set<String> namespaces = new TreeSet<>();
  private final Set<String> patchFiles = new TreeSet<>();

  /** For each file, the words in the changes that could not be applied to its objects. */
  private final Map<String, Set<String>> unsettled = new TreeMap<>();

  private final boolean renames;

  public Overlays(Repository repository) {
    List<ConfigFile> kustomizations = repository.kustomizations();
    for (ConfigFile file : kustomizations) {
      file.part("namespace").ifPresent(each -> namespaces.add(each.text()));
      new KustomizationFile(file.root())
          .patchFiles()
          .forEach(path -> patchFiles.add(FileNames.resolve(file.id(), path)));
    }
    renames =
        kustomizations.stream().anyMatch(each -> each.has("namePrefix") || each.has("nameSuffix"));
    for (Manifest object : repository.manifests()) {
      object
          .unapplied()
          .forEach(
              change ->
                  unsettled
                      .computeIfAbsent(object.file().id(), key -> new TreeSet<>())
                      .addAll(wordsIn(change)));
    }
  }

  private static List<String> wordsIn(ConfigFile change) {
    return List.of(ConfigTree.of(change).toYaml().split("\\W+", -1));
  }

  /** Whether a change that could not be applied may concern a key of any object. */
  public boolean mayPatch(String key) {
    return unsettled.values().stream().anyMatch(words -> words.contains(key));
  }

  /** Whether a change that could not be applied may concern a key of an object. */
  public boolean mayPatch(Manifest object, String key) {
    return object.unapplied().stream().anyMatch(change -> wordsIn(change).contains(key));
  }

  /** A patch whose target is not in the repository remains, with only some of the fields. */
  public boolean isPatch(Manifest object) {
    return patchFiles.contains(object.file().id());
  }

  Set<String> namespaces() {
    return namespaces;
  }

  public PartialLabels annotationsOf(ConfigFile object) {
    return metadata(object, "annotations");
  }

  public PartialLabels labelsOf(ConfigFile object) {
    return metadata(object, "labels");
  }

  private PartialLabels metadata(ConfigFile object, String key) {
    PartialLabels stated = object.labels("metadata", key);
    return unsettled.getOrDefault(object.id(), Set.of()).contains(key) ? stated.opened() : stated;
  }

  /** Returns empty if it is not known. */
  public Optional<String> nameOf(Manifest object) {
    return Optional.of(object.name()).filter(name -> !Placeholders.areIn(name));
  }

  /** Returns empty if it is set at deployment. */
  public Optional<String> namespaceOf(Manifest object) {
    return Optional.of(object.file().text("metadata", "namespace"))
        .filter(
            name -> !name.isEmpty() && !mayPatch(object, "namespace") && !Placeholders.areIn(name));
  }

  /**
   * Whether any kustomization changes names. Secrets and ConfigMaps keep their stated names here.
   */
  public boolean renames() {
    return renames;
  }
}

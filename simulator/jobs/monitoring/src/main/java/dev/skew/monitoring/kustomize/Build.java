package dev.skew.monitoring.kustomize;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.KustomizationFile;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.repository.RepositoryFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What one kustomization makes of its files, for a caller that needs objects of every kind. */
public final class Build {
  /**
   * Generators and name prefixes are absent, because the builder creates no objects and updates no
   * references.
   */
  private static final Pattern EXACT_KEY =
      Pattern.compile(
          "apiVersion|kind|metadata|buildMetadata|sortOptions|resources|bases|components|namespace"
              + "|images|replicas|labels|common\\w+|patches(StrategicMerge|Json6902)?");

  private final Repository repository;
  private final List<Resource> resources;

  // By the names of their files. Neither map is iterated.
  private final Map<String, List<Manifest>> stated;
  private final Map<String, List<Resource>> built;

  /**
   * Builds a kustomization.
   *
   * @param files the kustomization, and all files that it refers to
   */
  public Build(String kustomization, List<RepositoryFile> files) {
    repository = Repository.readAll(files);
    resources =
        new Builder(repository, new Patches(repository))
            .build(FileNames.resolve(kustomization, "."));
    stated =
        repository.manifests().stream().collect(Collectors.groupingBy(each -> each.file().id()));
    built = resources.stream().collect(Collectors.groupingBy(each -> each.stated().file().id()));
  }

  /** The first place at which {@code kustomize build} may give another result. */
  public Optional<Origin> firstUnapplied() {
    Stream<Origin> invalid =
        repository.files().keySet().stream()
            .filter(name -> KustomizationFile.is(name) && repository.parse(name).isEmpty())
            .map(name -> Origin.stated(name, 1));
    Stream<ConfigFile> settings =
        repository.kustomizations().stream()
            .flatMap(file -> file.entries().entrySet().stream())
            .filter(each -> !EXACT_KEY.matcher(each.getKey()).matches())
            .map(Map.Entry::getValue);
    Stream<ConfigFile> changes = resources.stream().flatMap(each -> each.unapplied().stream());
    return Stream.concat(invalid, Stream.concat(settings, changes).map(ConfigFile::origin))
        .findFirst();
  }

  /** The objects of a file as they are deployed; empty if they are deployed as they are written. */
  public Optional<List<ConfigTree.Mapping>> changedObjectsOf(String file) {
    List<ConfigTree.Mapping> written =
        stated.getOrDefault(file, List.of()).stream()
            .map(each -> ConfigTree.mapOf(each.file()))
            .toList();
    List<ConfigTree.Mapping> deployed =
        built.getOrDefault(file, List.of()).stream().map(Resource::tree).distinct().toList();
    return deployed.equals(written) ? Optional.empty() : Optional.of(deployed);
  }

  /** Whether a patch changes or deletes an object of a file. */
  public boolean patches(String file) {
    List<Resource> own = built.getOrDefault(file, List.of());
    return own.size() < stated.getOrDefault(file, List.of()).size()
        || own.stream().anyMatch(each -> !each.patches().isEmpty());
  }
}

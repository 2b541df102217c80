package dev.skew.monitoring.kustomize;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.GitOpsSource;
import dev.skew.monitoring.repository.KustomizationFile;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.repository.RepositoryPaths;
import dev.skew.runs.input.BadInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds directories as {@code kustomize build}, Flux and Argo CD do. Remote bases are left out.
 */
final class Builder {
  private static final int MAX_DEPTH = 50;
  private static final int MAX_STEPS = 1_000_000;

  private final Repository repository;
  private final Patches patches;

  /** The kustomizations, by their directories, which have no trailing slash. */
  private final NavigableMap<String, ConfigFile> kustomizations = new TreeMap<>();

  private final NavigableMap<String, List<Manifest>> byFile = new TreeMap<>();
  private final Map<String, List<Resource>> built = new TreeMap<>();
  private final Set<String> included = new TreeSet<>();
  private final Set<String> inProgress = new TreeSet<>();
  private int steps;

  Builder(Repository repository, Patches patches) {
    this.repository = repository;
    this.patches = patches;
    repository
        .kustomizations()
        .forEach(each -> kustomizations.put(FileNames.resolve(each.id(), "."), each));
    repository
        .manifests()
        .forEach(
            each -> byFile.computeIfAbsent(each.file().id(), key -> new ArrayList<>()).add(each));
  }

  /**
   * What some objects of Flux and Argo CD deploy, and what the kustomizations build that nothing
   * includes.
   */
  List<Resource> buildAll(List<Manifest> deployers) {
    List<Resource> resources = new ArrayList<>();
    for (Manifest deployer : deployers) {
      for (GitOpsSource source : GitOpsSource.in(deployer.file().root())) {
        new RepositoryPaths(repository)
            .fromRoot(deployer.file().id(), source.path())
            .ifPresent(
                directory ->
                    resources.addAll(
                        deploy(directory, source, deployer.file().part(source.settings()))));
      }
    }
    Map<String, List<Resource>> candidates = new TreeMap<>();
    kustomizations.forEach(
        (directory, file) -> {
          if (!file.text("kind").equals("Component")) {
            candidates.put(directory, build(directory));
          }
        });
    candidates.keySet().removeAll(included);
    candidates.values().forEach(resources::addAll);
    return resources;
  }

  private List<Resource> deploy(String directory, GitOpsSource source, ConfigFile settings) {
    boolean isFlux = source.kind() == GitOpsSource.Kind.FLUX_KUSTOMIZATION;
    List<Resource> resources =
        kustomizations.containsKey(directory)
            ? include(directory)
            : scan(directory, isFlux || settings.isTrue("directory", "recurse"));
    if (isFlux) {
      return transform(settings, directory + "/", resources);
    }
    ConfigTree namespace = ConfigTree.text(source.namespace(), settings.origin());
    return settings
        .part("kustomize")
        .map(each -> transform(each, directory + "/", resources))
        .orElse(resources)
        .stream()
        .map(
            each ->
                each.tree().textAt("metadata", "namespace").isEmpty()
                    ? each.with(namespace, "metadata", "namespace")
                    : each)
        .toList();
  }

  /** Without a kustomization, all files count. A subdirectory that has one counts as a whole. */
  private List<Resource> scan(String directory, boolean isRecursive) {
    String prefix = directory + "/";
    return Stream.concat(
            byFile.keySet().stream(), kustomizations.values().stream().map(ConfigFile::id))
        .filter(
            file ->
                isRecursive ? file.startsWith(prefix) : FileNames.directory(file).equals(prefix))
        .map(
            file ->
                IntStream.range(prefix.length(), file.length())
                    .filter(end -> file.charAt(end) == '/')
                    .mapToObj(end -> file.substring(0, end))
                    .filter(kustomizations::containsKey)
                    .findFirst()
                    .orElse(file))
        .distinct()
        .flatMap(path -> include(path).stream())
        .toList();
  }

  private List<Resource> include(String path) {
    included.add(path);
    return build(path);
  }

  /** The objects of a file, or of the kustomization in a directory. */
  List<Resource> build(String path) {
    List<Resource> resources = built.get(path);
    if (resources == null) {
      resources =
          kustomizations.containsKey(path)
              ? extend(path, List.of())
              : byFile.getOrDefault(repository.links().ownName(path), List.of()).stream()
                  .map(Resource::of)
                  .toList();
      built.put(path, resources);
    }
    return resources;
  }

  /** A component starts from the resources of its parent. */
  private List<Resource> extend(String directory, List<Resource> earlier) {
    ConfigFile file = kustomizations.get(directory);
    if (file == null || inProgress.size() >= MAX_DEPTH || !inProgress.add(directory)) {
      return earlier;
    }
    List<Resource> resources = new ArrayList<>(earlier);
    for (String path : new KustomizationFile(file.root()).resources()) {
      resources.addAll(counted(include(FileNames.resolve(file.id(), path)), file));
    }
    List<Resource> result = transform(file, file.id(), resources);
    inProgress.remove(directory);
    return result;
  }

  private List<Resource> transform(ConfigFile settings, String base, List<Resource> resources) {
    List<Resource> result = resources;
    for (String path : new KustomizationFile(settings.root()).components()) {
      result = counted(extend(FileNames.resolve(base, path), result), settings);
    }
    result = patches.apply(settings.items("patchesStrategicMerge"), result);
    result = patches.apply(settings.items("patches"), result);
    result = result.stream().map(new Transformers(settings)::apply).toList();
    result = patches.apply(settings.items("patchesJson6902"), result);
    return patches.markUnapplied(settings, result);
  }

  /** Bases that are included several times on each level multiply. */
  private List<Resource> counted(List<Resource> resources, ConfigFile kustomization) {
    steps += resources.size() + 1;
    if (steps > MAX_STEPS) {
      throw new BadInputException(
          "%s: the kustomizations include more than %d objects in total; name only the directories of one environment"
              .formatted(kustomization.origin(), MAX_STEPS));
    }
    return resources;
  }
}

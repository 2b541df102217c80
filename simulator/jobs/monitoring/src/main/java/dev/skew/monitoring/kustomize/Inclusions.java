package dev.skew.monitoring.kustomize;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.GitOpsSource;
import dev.skew.monitoring.repository.KustomizationFile;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.repository.RepositoryPaths;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Which files each kustomization and each object of Flux or Argo CD takes in. */
public final class Inclusions {
  private final Repository repository;

  /** The kustomizations, by their directories, which have no trailing slash. */
  private final Map<String, ConfigFile> kustomizations = new TreeMap<>();

  /** A directory that Flux or Argo CD applies, with the files that this takes in. */
  public record Applied(Manifest deployer, GitOpsSource source, Set<String> files) {}

  public Inclusions(Repository repository) {
    this.repository = repository;
    repository
        .kustomizations()
        .forEach(each -> kustomizations.put(FileNames.resolve(each.id(), "."), each));
  }

  /** Its own file, and its resources, components and patches at any depth. */
  public Set<String> filesOf(ConfigFile kustomization) {
    Set<String> found = new TreeSet<>(Set.of(kustomization.id()));
    Deque<ConfigFile> pending = new ArrayDeque<>(List.of(kustomization));
    while (!pending.isEmpty()) {
      for (String path : pathsIn(pending.pop())) {
        ConfigFile inner = kustomizations.get(path);
        if (inner == null) {
          found.add(repository.links().ownName(path));
        } else if (found.add(inner.id())) {
          pending.push(inner);
        }
      }
    }
    return found;
  }

  /**
   * The files of each build: of what Flux or Argo CD applies, and of each outermost kustomization.
   */
  public List<Set<String>> builds() {
    return Stream.concat(
            applied().stream().map(Applied::files), outermost().stream().map(this::filesOf))
        .toList();
  }

  /** The kustomizations that no other includes. */
  List<ConfigFile> outermost() {
    Map<String, ConfigFile> outermost = new TreeMap<>(kustomizations);
    kustomizations.values().forEach(each -> pathsIn(each).forEach(outermost::remove));
    return List.copyOf(outermost.values());
  }

  public List<Applied> applied() {
    List<Applied> all = new ArrayList<>();
    for (Manifest deployer : repository.manifests()) {
      for (GitOpsSource source : GitOpsSource.in(deployer.file().root())) {
        new RepositoryPaths(repository)
            .fromRoot(deployer.file().id(), source.path())
            .ifPresent(
                directory -> all.add(new Applied(deployer, source, filesIn(directory, source))));
      }
    }
    return all;
  }

  /** Without a kustomization, all files count. A subdirectory that has one counts as a whole. */
  private Set<String> filesIn(String directory, GitOpsSource source) {
    ConfigFile kustomization = kustomizations.get(directory);
    if (kustomization != null) {
      return filesOf(kustomization);
    }
    boolean isRecursive =
        source.kind() == GitOpsSource.Kind.FLUX_KUSTOMIZATION
            || source.settings().textAt("directory", "recurse").equals("true");
    String prefix = directory + "/";
    Set<String> found = new TreeSet<>();
    Set<String> subdirectories = new TreeSet<>();
    for (String file : repository.files().subMap(prefix, prefix + Character.MAX_VALUE).keySet()) {
      int end = file.indexOf('/', prefix.length());
      if (end < 0) {
        found.add(file);
      } else if (isRecursive) {
        subdirectories.add(file.substring(0, end));
      }
    }
    subdirectories.forEach(each -> found.addAll(filesIn(each, source)));
    return found;
  }

  private static List<String> pathsIn(ConfigFile file) {
    KustomizationFile paths = new KustomizationFile(file.root());
    return Stream.of(paths.resources(), paths.components(), paths.patchFiles())
        .flatMap(List::stream)
        .map(path -> KustomizationFile.is(path) ? FileNames.directory(path) : path)
        .map(path -> FileNames.resolve(file.id(), path))
        .toList();
  }
}

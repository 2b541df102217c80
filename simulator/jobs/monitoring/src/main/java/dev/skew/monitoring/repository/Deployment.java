package dev.skew.monitoring.repository;

import dev.skew.monitoring.evidence.Origin;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a repository deploys, before its monitoring is compiled.
 *
 * @param references searches the files that Skew does not interpret
 * @param scripts like {@code references}, but without any manifests and kustomizations
 */
public record Deployment(
    Repository repository,
    Overlays overlays,
    List<Container> containers,
    ClusterObjects cluster,
    List<ScriptCommand> commands,
    References references,
    References scripts,
    AnsibleTasks tasks) {

  public static Deployment of(Repository repository) {
    Overlays overlays = new Overlays(repository);
    AnsibleTasks tasks = new AnsibleTasks(repository);
    List<Container> declared = repository.readContainers(overlays);
    Set<String> interpreted = interpretedFiles(repository, declared);
    List<Container> containers =
        Stream.concat(declared.stream(), new AnsibleContainers(repository, tasks).all().stream())
            .toList();
    return new Deployment(
        repository,
        overlays,
        containers,
        new ClusterObjects(repository, overlays),
        ScriptCommand.in(repository),
        new References(repository, interpreted),
        scripts(repository, interpreted),
        tasks);
  }

  private static References scripts(Repository repository, Set<String> interpreted) {
    Set<String> excluded = new TreeSet<>(interpreted);
    repository.manifests().forEach(each -> excluded.add(each.file().id()));
    repository.files().keySet().stream().filter(KustomizationFile::is).forEach(excluded::add);
    return new References(repository, excluded);
  }

  /** The files whose references to other files are already accounted for. */
  private static Set<String> interpretedFiles(Repository repository, List<Container> containers) {
    Stream<ConfigFile> documents =
        Stream.concat(
            repository.documents().stream(), repository.manifests().stream().map(Manifest::file));
    return Stream.of(
            containers.stream().map(Container::origin),
            repository.releases().stream()
                .filter(each -> List.of(Release.STACK, Release.PROMETHEUS).contains(each.chart()))
                .flatMap(each -> each.layers().stream())
                .map(ConfigFile::origin),
            documents
                .filter(
                    each ->
                        each.subjects().contains(Subject.RULES)
                            || each.has("rule_files")
                            || each.has("scrape_configs"))
                .map(ConfigFile::origin))
        .flatMap(origins -> origins)
        .map(Origin::source)
        .collect(Collectors.toSet());
  }

  /** The objects of some kinds, without those that only patch another. */
  public List<Manifest> objects(String... kinds) {
    return repository.ofKind(kinds).stream().filter(each -> !overlays.isPatch(each)).toList();
  }

  /** The containers of workloads, and of those behind Services. */
  public List<Container> containersOf(List<Manifest> objects) {
    List<Manifest> workloads =
        objects.stream().flatMap(each -> cluster.workloadsOf(each).stream()).toList();
    return containers.stream()
        .filter(each -> each.workload().filter(workloads::contains).isPresent())
        .toList();
  }
}

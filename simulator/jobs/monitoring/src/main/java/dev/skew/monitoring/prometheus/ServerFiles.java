package dev.skew.monitoring.prometheus;

import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.AnsibleTasks;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.Deployment;
import dev.skew.monitoring.repository.FileGlobs;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Links;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.scrape.TargetFiles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The files of the repository, as the server of one configuration sees them. */
final class ServerFiles {
  private final Deployment deployment;
  private final ConfigFile config;
  private final Optional<Container> container;

  /** The name of the repository's file for each ID. */
  private final Map<String, String> sources;

  private final Map<String, List<String>> found = new HashMap<>(); // never iterated

  ServerFiles(
      Deployment deployment,
      Map<String, String> sources,
      ConfigFile config,
      Optional<Container> container) {
    this.deployment = deployment;
    this.sources = sources;
    this.config = config;
    this.container = container;
  }

  /** The name of the file that holds each ID, which differs for a file inside another. */
  static Map<String, String> sourcesIn(Repository repository) {
    Map<String, String> sources = new TreeMap<>();
    repository.files().keySet().forEach(name -> sources.put(name, name));
    repository.documents().forEach(each -> sources.putIfAbsent(each.id(), each.origin().source()));
    repository.unread().forEach(each -> sources.putIfAbsent(each.id(), each.origin().source()));
    return sources;
  }

  AnsibleTasks tasks() {
    return deployment.tasks();
  }

  FileGlobs fileGlobs() {
    return new FileGlobs(deployment.repository(), config.origin().source());
  }

  Links links() {
    return deployment.repository().links();
  }

  ConfigFile config() {
    return config;
  }

  Optional<Container> container() {
    return container;
  }

  /** The path of a pattern in the container, or else in the repository. */
  String resolve(ConfigFile pattern) {
    return FileNames.resolve(
        container.map(Container::configurationPath).orElse(config.id()), pattern.text());
  }

  /** Whether the repository has every file that a pattern can match. */
  boolean isKnown(ConfigFile pattern) {
    String path = resolve(pattern);
    return !pattern.text().isEmpty()
        && !Placeholders.areIn(path)
        && container.filter(each -> each.isKnownAt(path)).isPresent();
  }

  /** The IDs of the files whose path matches. */
  List<String> matching(ConfigFile pattern) {
    return found.computeIfAbsent(
        resolve(pattern),
        path -> {
          Predicate<String> matches = FileNames.glob(path);
          return sources.keySet().stream()
              .filter(
                  id ->
                      container
                          .map(each -> each.pathsOf(id))
                          .orElseGet(() -> links().namesOf(id))
                          .stream()
                          .anyMatch(matches))
              .toList();
        });
  }

  /** The documents that a pattern matches by path, or else by their name and their directory's. */
  List<ConfigFile> read(ConfigFile pattern) {
    List<String> ids = matching(pattern);
    if (ids.isEmpty() && !isKnown(pattern)) {
      Predicate<String> fits = FileNames.glob(FileNames.lastTwo(resolve(pattern)));
      List<String> fitting =
          sources.keySet().stream()
              .filter(id -> fits.test(FileNames.lastTwo(id)))
              .filter(id -> !FileNames.last(id).startsWith("."))
              .toList();
      ids =
          FileNames.nearest(config.origin().source(), fitting, id -> sources.getOrDefault(id, id));
    }
    return ids.stream().flatMap(id -> document(id).stream()).toList();
  }

  /** Whether {@link #read} gives all that the server finds. */
  boolean isComplete(ConfigFile pattern) {
    List<String> ids = matching(pattern);
    return (isKnown(pattern) || container.isEmpty())
        && !ids.isEmpty()
        && ids.stream().allMatch(id -> document(id).isPresent());
  }

  /** A file of targets that is empty, or that a script names, is written while the server runs. */
  TargetFiles.Content targets(ConfigFile pattern) {
    List<ConfigFile> files = read(pattern);
    boolean isFixed =
        files.stream()
            .allMatch(
                file ->
                    file.items().stream().anyMatch(group -> !group.items("targets").isEmpty())
                        && deployment
                            .scripts()
                            .to(FileNames.last(file.id()))
                            .filter(use -> !use.origin().source().equals(pattern.origin().source()))
                            .isEmpty());
    return new TargetFiles.Content(
        files.stream().flatMap(file -> file.items().stream()).toList(),
        isFixed && isComplete(pattern));
  }

  /** Prometheus reads only the first document of a file. */
  Optional<ConfigFile> document(String id) {
    Repository repository = deployment.repository();
    List<ConfigFile> documents =
        repository.files().containsKey(id)
            ? tasks().parse(id)
            : repository.documents().stream().filter(each -> each.id().equals(id)).toList();
    return FileNames.nearest(config.origin().source(), documents, each -> each.origin().source())
        .stream()
        .findFirst();
  }
}

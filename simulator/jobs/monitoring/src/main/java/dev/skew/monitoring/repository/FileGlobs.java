package dev.skew.monitoring.repository;

import dev.skew.monitoring.evidence.Placeholders;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds where the {@code fileglob} lookup of Ansible searches for the files of a role. */
public final class FileGlobs {
  private static final String PLAYBOOK_DIRECTORY = "__PLAYBOOK_DIR__/";

  private final Repository repository;
  private final List<String> playbooks;

  public FileGlobs(Repository repository, String variables) {
    this.repository = repository;
    List<String> found =
        repository.files().values().stream()
            .filter(file -> file.name().matches(".*\\.ya?ml") && !file.isAuxiliary())
            .filter(
                file ->
                    file.text()
                        .filter(text -> text.contains("hosts:") && text.contains("prometheus"))
                        .isPresent())
            .map(RepositoryFile::name)
            .filter(this::isPlaybook)
            .toList();
    this.playbooks = FileNames.nearest(variables, found, name -> name);
  }

  private boolean isPlaybook(String name) {
    return repository.parse(name).stream()
        .flatMap(document -> document.items().stream())
        .anyMatch(play -> play.has("hosts"));
  }

  /** A pattern as one for the files of the repository; empty unless the playbooks settle it. */
  public Optional<String> resolve(String pattern) {
    List<String> found =
        playbooks.stream()
            .flatMap(playbook -> resolve(pattern, playbook).stream())
            .distinct()
            .toList();
    return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
  }

  /** The lookup takes the first directory that exists, and tries the one below files first. */
  private Optional<String> resolve(String pattern, String playbook) {
    Stream<String> candidates =
        pattern.startsWith(PLAYBOOK_DIRECTORY)
            ? Stream.of(pattern.substring(PLAYBOOK_DIRECTORY.length()))
            : Stream.of("files/" + pattern, pattern).filter(any -> !pattern.startsWith("/"));
    return candidates
        .filter(each -> !Placeholders.areIn(each))
        .map(each -> FileNames.resolve(playbook, each))
        .filter(
            path ->
                pattern.contains("/")
                    ? repository.exists(FileNames.resolve(path, "."))
                    : matchesAnyFile(path))
        .findFirst();
  }

  private boolean matchesAnyFile(String path) {
    return repository.files().keySet().stream().anyMatch(FileNames.glob(path));
  }
}

package dev.skew.monitoring.repository;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds what a path means whose starting directory the files do not state. */
public record RepositoryPaths(Repository repository) {
  /** With fewer, a path could match by chance. */
  private static final int MIN_SEGMENTS = 2;

  /**
   * Resolves a path in a script, which may run in any directory, and may begin the path with a
   * variable.
   */
  public Optional<String> fromScript(String script, String path) {
    String relative = path.replaceFirst("^\\$[^/]*/", "");
    List<String> candidates = below(script, relative);
    if (!candidates.isEmpty()) {
      return Optional.of(candidates.get(candidates.size() - 1));
    }
    String ending = "/" + FileNames.resolve("", relative);
    List<String> found =
        repository.files().keySet().stream().filter(each -> each.endsWith(ending)).toList();
    return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
  }

  /**
   * Resolves a path from the root of the repository, which can lie above or below the searched
   * directory.
   */
  public Optional<String> fromRoot(String referrer, String path) {
    List<String> segments = List.of(FileNames.resolve("", "./" + path).split("/", -1));
    return IntStream.rangeClosed(0, Math.max(0, segments.size() - MIN_SEGMENTS))
        .mapToObj(skipped -> String.join("/", segments.subList(skipped, segments.size())))
        .filter(rest -> !rest.isEmpty())
        .flatMap(rest -> below(referrer, rest).stream())
        .findFirst();
  }

  /** What exists at a path below the directories that contain a file, from the outermost. */
  private List<String> below(String file, String path) {
    return IntStream.range(0, file.length())
        .filter(end -> end == 0 || file.charAt(end - 1) == '/')
        .mapToObj(end -> FileNames.resolve(file.substring(0, end), path))
        .filter(repository::exists)
        .toList();
  }
}

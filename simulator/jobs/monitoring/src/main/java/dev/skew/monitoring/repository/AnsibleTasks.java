package dev.skew.monitoring.repository;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@code copy} and {@code template} tasks of Ansible that name their source literally. */
public final class AnsibleTasks {
  private static final Pattern MODULE =
      Pattern.compile("(?:ansible\\.(?:builtin|legacy)\\.)?(copy|template)");

  private final Repository repository;

  /** The tasks, by the name of the source; null until a question is asked. */
  private @Nullable Map<String, List<Task>> bySource;

  /**
   * A task that installs one file.
   *
   * @param destination the absolute path of the file on the host; empty unless it is literal
   */
  public record Task(Origin origin, boolean isTemplate, Optional<String> destination) {}

  AnsibleTasks(Repository repository) {
    this.repository = repository;
  }

  public List<Task> installing(String file) {
    if (bySource == null) {
      bySource = index();
    }
    return bySource.getOrDefault(file, List.of());
  }

  private Map<String, List<Task>> index() {
    Map<String, List<Task>> found = new TreeMap<>();
    repository.files().values().stream()
        .filter(file -> file.name().matches(".*\\.ya?ml") && !file.isAuxiliary())
        .filter(file -> file.text().filter(text -> text.contains("dest:")).isPresent())
        .flatMap(file -> repository.parse(file.name()).stream())
        .flatMap(ConfigFile::descendants)
        .forEach(task -> task.entries().forEach((key, arguments) -> add(key, arguments, found)));
    return found;
  }

  private void add(String key, ConfigFile arguments, Map<String, List<Task>> found) {
    Matcher module = MODULE.matcher(key);
    if (!module.matches() || arguments.text("src").isEmpty()) {
      return;
    }
    boolean isTemplate = module.group(1).equals("template");
    String directory = isTemplate ? "templates/" : "files/";
    Task task = new Task(arguments.originAt("dest"), isTemplate, destinationOf(arguments));
    Stream.of("../" + directory, directory, "")
        .map(prefix -> FileNames.resolve(arguments.id(), prefix + arguments.text("src")))
        .filter(repository::exists)
        .findFirst()
        .ifPresent(source -> found.computeIfAbsent(source, any -> new ArrayList<>()).add(task));
  }

  /** Only the host shows whether a path such as {@code /etc/rules.d} is a directory. */
  private static Optional<String> destinationOf(ConfigFile arguments) {
    String stated = arguments.text("dest");
    String path = stated.endsWith("/") ? stated + FileNames.last(arguments.text("src")) : stated;
    return Optional.of(path)
        .filter(
            each ->
                each.startsWith("/")
                    && !Placeholders.areIn(each)
                    && RepositoryFile.CANDIDATE.matcher(each).find());
  }
}

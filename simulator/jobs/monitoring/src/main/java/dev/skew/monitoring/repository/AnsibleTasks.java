package dev.skew.monitoring.repository;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.template.MaskedText;
import dev.skew.monitoring.template.TemplateLanguage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files that the {@code copy} and {@code template} tasks of Ansible install. */
public final class AnsibleTasks {
  private static final Pattern MODULE =
      Pattern.compile("(?:ansible\\.(?:builtin|legacy)\\.)?(copy|template)");
  private static final Pattern ITEM = Pattern.compile("\\{\\{ *+item(?:\\.(\\w++))? *+}}");

  private final Repository repository;
  private final AnsibleVariables variables;

  /** The tasks, by the name of the source; null until a question is asked. */
  private @Nullable Map<String, List<Task>> bySource;

  /** Null until a question is asked. */
  private @Nullable AnsiblePlays plays;

  /**
   * A task that installs one file.
   *
   * @param path the path on the host, which can have placeholders; empty if it may be that of a
   *     directory
   */
  public record Task(Origin origin, boolean isTemplate, Optional<String> path) {

    /** The absolute path of the file on the host; empty unless it is known. */
    public Optional<String> destination() {
      return path.filter(each -> each.startsWith("/") && !Placeholders.areIn(each));
    }
  }

  AnsibleTasks(Repository repository) {
    this.repository = repository;
    this.variables = new AnsibleVariables(repository.files().values());
  }

  /** Whether a file can have plays, tasks or variables. */
  static boolean mayBeOfAnsible(RepositoryFile file) {
    return file.name().matches(".*\\.ya?ml")
        && !file.isAuxiliary()
        && !file.name().matches("(.*/)?(molecule|roles/.+/(templates|files))/.*");
  }

  public List<Task> installing(String file) {
    return bySource().getOrDefault(file, List.of());
  }

  /** The names of the files that some task installs, sorted. */
  public List<String> sources() {
    return List.copyOf(bySource().keySet());
  }

  public AnsiblePlays plays() {
    if (plays == null) {
      plays = new AnsiblePlays(repository);
    }
    return plays;
  }

  /** Parses a file, with the ports that a template takes from variables. */
  public List<ConfigFile> parse(String file) {
    String text = String.join("\n", repository.linesOf(file));
    return RepositoryReader.documentsOf(file, variables.fillTemplate(text, file));
  }

  AnsibleVariables variables() {
    return variables;
  }

  /** Fills in the known variables in a text of a file, and writes placeholders for the rest. */
  String render(String text, String file) {
    return text.contains("{")
        ? MaskedText.of(variables.fill(text, file), TemplateLanguage.JINJA).text()
        : text;
  }

  /** All maps in the files that contain a text. The tasks are among them. */
  Stream<ConfigFile> inFilesWith(String text) {
    return repository.files().values().stream()
        .filter(AnsibleTasks::mayBeOfAnsible)
        .filter(file -> file.text().filter(each -> each.contains(text)).isPresent())
        .flatMap(file -> ParsedText.verbatim(file).stream())
        .flatMap(ConfigFile::descendants);
  }

  private Map<String, List<Task>> bySource() {
    if (bySource == null) {
      Map<String, List<Task>> found = new TreeMap<>();
      inFilesWith("dest:").forEach(task -> add(task, found));
      bySource = found;
    }
    return bySource;
  }

  private void add(ConfigFile task, Map<String, List<Task>> found) {
    task.entries()
        .forEach(
            (key, arguments) -> {
              Matcher module = MODULE.matcher(key);
              if (module.matches() && !arguments.text("src").isEmpty()) {
                boolean isTemplate = module.group(1).equals("template");
                itemsOf(task).forEach(item -> add(arguments, item, isTemplate, found));
              }
            });
  }

  private void add(
      ConfigFile arguments, ConfigFile item, boolean isTemplate, Map<String, List<Task>> found) {
    String source = argument(arguments, "src", item);
    String directory = isTemplate ? "templates/" : "files/";
    Task task =
        new Task(
            arguments.originAt("dest"),
            isTemplate,
            pathOf(source, argument(arguments, "dest", item)));
    Stream.of("../" + directory, directory, "")
        .map(prefix -> FileNames.resolve(arguments.id(), prefix + source))
        .filter(repository::exists)
        .findFirst()
        .ifPresent(name -> found.computeIfAbsent(name, any -> new ArrayList<>()).add(task));
  }

  /** Without a known loop, one item that has no value. */
  private List<ConfigFile> itemsOf(ConfigFile task) {
    return task.part("loop")
        .or(() -> task.part("with_items"))
        .map(list -> variables.resolve(list).items())
        .filter(items -> !items.isEmpty())
        .orElseGet(() -> List.of(task.section("loop")));
  }

  private String argument(ConfigFile arguments, String key, ConfigFile item) {
    String text =
        ITEM.matcher(arguments.text(key))
            .replaceAll(
                use -> {
                  String value = use.group(1) == null ? item.text() : item.text(use.group(1));
                  return Matcher.quoteReplacement(value.isEmpty() ? use.group() : value);
                });
    return render(text, arguments.id());
  }

  /** Only the host shows whether a path such as {@code /etc/rules.d} is a directory. */
  private static Optional<String> pathOf(String source, String stated) {
    String path = stated.endsWith("/") ? stated + FileNames.last(source) : stated;
    return Optional.of(FileNames.resolve("", path))
        .filter(each -> RepositoryFile.CANDIDATE.matcher(each).find());
  }
}

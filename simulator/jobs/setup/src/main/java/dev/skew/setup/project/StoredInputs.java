package dev.skew.setup.project;

import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlText;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.kernel.text.YamlWriter;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.rehearse.compose.Entries;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.input.MatchOption;
import dev.skew.setup.draft.Starter;
import dev.skew.setup.source.Rendering;
import dev.skew.setup.source.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a project was last drafted from, so that a correction needs no further options. It holds no
 * credentials.
 *
 * @param paths the files and directories, as the working directory reaches them
 * @param placeholders stand for the inputs that only a command line can give again: URLs without
 *     their secret parts, and pipes
 * @param matches the values of {@code --match}
 * @param values the further values of charts
 */
public record StoredInputs(
    List<Path> paths,
    List<String> placeholders,
    Optional<String> environment,
    List<String> matches,
    boolean renders,
    List<Path> values,
    Optional<String> namespace) {
  private static final String FILE = Starter.STATE_DIRECTORY + "inputs.yaml";
  private static final String PIPE = "FILE";
  private static final YamlTree.Kind KIND = new YamlTree.Kind("the inputs of a draft", "from");

  /** Any other path of a URL could hold a secret. */
  private static final Pattern URL =
      Pattern.compile("(?s)(\\w+://[^/]+)(?:((?:/[a-z_-]{1,24}){0,6})|.*)");

  public static StoredInputs of(
      List<Source> sources,
      Optional<String> environment,
      List<LabelMatcher> matchers,
      Optional<Rendering> rendering) {
    List<Path> paths = new ArrayList<>();
    List<String> placeholders = new ArrayList<>();
    for (Source source : sources) {
      if (source instanceof Source.Local local && !isPipe(local.path())) {
        paths.add(local.path());
      } else {
        placeholders.add(source instanceof Source.Remote remote ? placeholder(remote) : PIPE);
      }
    }
    List<Path> values = rendering.map(Rendering::values).orElse(List.of());
    values.stream()
        .filter(StoredInputs::isPipe)
        .forEach(any -> placeholders.add("--values=" + PIPE));
    return new StoredInputs(
        paths,
        placeholders,
        environment,
        matchers.stream().map(MatchOption::textOf).toList(),
        rendering.isPresent(),
        values.stream().filter(each -> !isPipe(each)).toList(),
        rendering.flatMap(Rendering::namespace));
  }

  static boolean isPipe(Path path) {
    return !(Files.isRegularFile(path) || Files.isDirectory(path))
        || path.toString().matches("/dev/(stdin|fd/.*)|/proc/.*");
  }

  private static String placeholder(Source.Remote remote) {
    Matcher url = URL.matcher(remote.client().endpoint().toString());
    return url.matches() ? url.group(1) + Objects.requireNonNullElse(url.group(2), "/PATH") : "URL";
  }

  /** Adds the file to a project in a directory, to which its paths are relative. */
  public void addTo(ProjectWriter project, Path directory) {
    Map<String, Object> keys =
        Entries.of(
            "from", relative(paths, directory),
            "others", placeholders,
            "env", environment.orElse(null),
            "match", matches,
            "render", renders ? true : null,
            "values", relative(values, directory),
            "namespace", namespace.orElse(null));
    project.put(
        FILE, "# What skew init last read, relative to the project.\n" + YamlText.compact(keys));
  }

  private static List<String> relative(List<Path> files, Path directory) {
    return files.stream()
        .map(each -> AlertingFiles.relative(directory, each).toString().replace('\\', '/'))
        .toList();
  }

  /**
   * Returns empty unless the directory has a draft that recorded its inputs.
   *
   * @throws BadInputException if the record is damaged, or one of its files is gone
   */
  public static Optional<StoredInputs> read(Path directory) {
    Path file = directory.resolve(FILE);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    Problems problems = new Problems(file.toString());
    YamlValue root = YamlValue.read(InputFiles.anyText(file), KIND, problems);
    if (root == null || (texts(root, "from").isEmpty() && texts(root, "others").isEmpty())) {
      throw new BadInputException(file + ": is damaged; give the inputs with --from");
    }
    return Optional.of(
        new StoredInputs(
            texts(root, "from").stream().map(each -> resolve(directory, each)).toList(),
            texts(root, "others"),
            Optional.of(root.textAt("env")).filter(each -> !each.isEmpty()),
            texts(root, "match"),
            root.textAt("render").equals("true"),
            texts(root, "values").stream().map(each -> resolve(directory, each)).toList(),
            Optional.of(root.textAt("namespace")).filter(each -> !each.isEmpty())));
  }

  private static List<String> texts(YamlValue root, String key) {
    return root.itemsAt(key).stream().map(YamlValue::textAt).toList();
  }

  /** Shortens the path, unless a symbolic link makes {@code ..} lead elsewhere. */
  private static Path resolve(Path directory, String stored) {
    try {
      Path path = directory.resolve(stored);
      Path real = path.toRealPath();
      Path plain = path.normalize().toString().isEmpty() ? Path.of(".") : path.normalize();
      return Files.exists(plain) && Files.isSameFile(plain, real) ? plain : real;
    } catch (IOException | InvalidPathException e) {
      throw new BadInputException(
          "the project was drafted from %s, relative to it, which does not exist; give the inputs with --from"
              .formatted(YamlWriter.oneLine(stored, 500)));
    }
  }
}

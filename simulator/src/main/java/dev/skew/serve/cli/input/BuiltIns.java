package dev.skew.serve.cli.input;

import dev.skew.kernel.text.Suggestions;
import dev.skew.serve.cli.console.BadInputException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The scenarios, rules and other files that are installed with Skew, by name. */
public final class BuiltIns {
  private static final String DIRECTORY = "scenarios";

  /** Present in a checkout, where the directory is also a Maven module. */
  private static final Set<String> BUILD_DIRECTORIES = Set.of("src", "target");

  private static final int MAX_DEPTH = 3;

  private BuiltIns() {}

  /** In order of precedence, for commands that accept any kind. */
  public enum Kind {
    SCENARIO("scenarios", "", ".yaml"),
    RULES("rules", "rules/", ".yml"),
    RULE_TESTS("rule-tests", "rules/", ".yml"),
    PROFILE("profiles", "profiles/", ".yml"),
    RUNBOOK("runbooks", "runbooks/", ".yml"),
    DECISION("decisions", "debt/", ".yml"),
    SCRIPT("scripts", "drills/", ".drill"),
    TIMELINE("timelines", "incidents/", ".timeline.jsonl");

    private final String label;
    private final String prefix;
    private final String suffix;

    Kind(String label, String prefix, String suffix) {
      this.label = label;
      this.prefix = prefix;
      this.suffix = suffix;
    }

    /** Accepts the singular and the plural. */
    public static Optional<Kind> parse(String word) {
      return Stream.of(values())
          .filter(kind -> kind.label.equals(word) || kind.label.equals(word + "s"))
          .findFirst();
    }

    public static List<String> labels() {
      return Stream.of(values()).map(Kind::label).toList();
    }

    String label() {
      return label;
    }

    private boolean includes(String path) {
      return path.startsWith(prefix)
          && path.endsWith(suffix)
          && path.startsWith("rules/tests/") == (this == RULE_TESTS);
    }
  }

  public record Entry(Kind kind, String name, Path file) {
    private boolean endsWith(String parts) {
      return ("/" + kind.prefix + name).endsWith("/" + parts);
    }
  }

  /** Sorted by name. */
  public static List<Entry> all(Kind kind) {
    Path root = Path.of(System.getProperty("skew.scenarios", DIRECTORY));
    List<Entry> entries = new ArrayList<>();
    if (Files.isDirectory(root)) {
      collect(root, "", 1, kind, entries);
    }
    entries.sort(Comparator.comparing(Entry::name));
    return entries;
  }

  private static void collect(
      Path directory, String parent, int depth, Kind kind, List<Entry> entries) {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
      for (Path file : files) {
        String path = parent + file.getFileName();
        if (kind.includes(path)) {
          String name = path.substring(kind.prefix.length(), path.length() - kind.suffix.length());
          entries.add(new Entry(kind, name, file));
        } else if (depth < MAX_DEPTH
            && !BUILD_DIRECTORIES.contains(path)
            && Files.isDirectory(file)) {
          collect(file, path + "/", depth + 1, kind, entries);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Finds a file by its name or by the last part of it. The first kind with a match wins. */
  public static Optional<Path> find(String name, List<Kind> kinds) throws BadInputException {
    for (Kind kind : kinds) {
      List<Entry> matches = all(kind).stream().filter(entry -> entry.endsWith(name)).toList();
      for (Entry match : matches) {
        if (matches.size() == 1 || match.name().equals(name)) {
          return Optional.of(match.file());
        }
      }
      if (!matches.isEmpty()) {
        throw new BadInputException(
            name
                + ": ambiguous name; use "
                + matches.stream().map(Entry::name).collect(Collectors.joining(" or ")));
      }
    }
    return Optional.empty();
  }

  /** The built-in name closest to a mistyped name or to the path of a missing file. */
  public static Optional<String> suggest(String typed, List<Kind> kinds) {
    Map<String, String> byLastPart = new TreeMap<>();
    for (Kind kind : kinds) {
      all(kind).forEach(entry -> byLastPart.putIfAbsent(stem(entry.name()), entry.name()));
    }
    return Suggestions.closest(stem(typed), byLastPart.keySet()).map(byLastPart::get);
  }

  private static String stem(String path) {
    return path.substring(path.lastIndexOf('/') + 1).replaceFirst("\\..*", "");
  }
}

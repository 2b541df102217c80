package dev.skew.project;

import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The content of a {@code skew-project.yaml}.
 *
 * @param <P> a path on the disk, or the name of an upload
 * @param pagers the receivers that count as pagers
 */
public record ProjectManifest<P>(
    Optional<P> system,
    Optional<P> profile,
    List<P> rules,
    Optional<P> routing,
    List<P> runbooks,
    List<P> monitoring,
    List<String> pagers) {

  public static final String NAME = "skew-project.yaml";

  static final ProjectManifest<Path> EMPTY =
      new ProjectManifest<>(
          Optional.empty(),
          Optional.empty(),
          List.of(),
          Optional.empty(),
          List.of(),
          List.of(),
          List.of());

  private static final YamlTree.Kind KIND = new YamlTree.Kind("a project", "system or rules");

  /** Finds what a manifest names, or rejects the value. */
  @FunctionalInterface
  public interface Resolver<P> {
    Optional<P> resolve(YamlValue value, boolean allowsDirectory);
  }

  /** Reads a file, and reports all of its problems. */
  public static ProjectManifest<Path> read(Path file) {
    return parse(
        file.toString(),
        InputFiles.text(file, "a project"),
        (value, allowsDirectory) -> {
          Optional<Path> path = FileLayout.resolve(file, value);
          if (!allowsDirectory && path.filter(Files::isDirectory).isPresent()) {
            value.reject("is a directory; name one file");
          }
          return path;
        });
  }

  /** Parses the text of a manifest. */
  public static <P> ProjectManifest<P> parse(String name, String text, Resolver<P> resolver) {
    Problems problems = new Problems(name);
    YamlValue root = YamlValue.read(text, KIND, problems);
    Map<String, YamlValue> fields =
        root == null
            ? Map.of()
            : root.fields(
                "system", "profile", "rules", "routing", "runbooks", "monitoring", "pagers");
    ProjectManifest<P> manifest =
        new ProjectManifest<>(
            paths(fields.get("system"), false, resolver).stream().findFirst(),
            paths(fields.get("profile"), false, resolver).stream().findFirst(),
            paths(fields.get("rules"), true, resolver),
            paths(fields.get("routing"), false, resolver).stream().findFirst(),
            paths(fields.get("runbooks"), true, resolver),
            paths(fields.get("monitoring"), true, resolver),
            names(fields.get("pagers")));
    if (problems.count() > 0) {
      throw new BadInputException(problems.inOrder());
    }
    return manifest;
  }

  private static List<String> names(@Nullable YamlValue value) {
    List<YamlValue> items =
        value == null ? List.of() : value.isList() ? value.items() : List.of(value);
    List<String> names = new ArrayList<>();
    for (YamlValue item : items) {
      if (item.isScalar() && item.text().matches("[^\\p{Cc}\\v]{1,200}")) {
        names.add(item.text());
      } else {
        item.reject("must be the name of a receiver");
      }
    }
    return List.copyOf(names);
  }

  private static <P> List<P> paths(
      @Nullable YamlValue value, boolean allowsMany, Resolver<P> resolver) {
    if (value == null) {
      return List.of();
    }
    if (value.isList() && value.items().isEmpty()) {
      value.reject("is empty; give a path relative to this file, or remove the key");
      return List.of();
    }
    List<YamlValue> items = allowsMany && value.isList() ? value.items() : List.of(value);
    return items.stream().flatMap(each -> resolver.resolve(each, allowsMany).stream()).toList();
  }

  /** The paths that it names for a part. */
  public List<P> named(FilePart part) {
    return switch (part) {
      case RULES -> rules;
      case ROUTING -> routing.stream().toList();
      case PROFILE -> profile.stream().toList();
      case RUNBOOKS -> runbooks;
      case DASHBOARDS -> List.of();
    };
  }
}

package dev.skew.setup.project;

import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlText;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.input.FileKind;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.observe.pager.PagerComments;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.setup.draft.Starter;
import dev.skew.training.input.CourseLayout;
import dev.skew.training.input.CourseLayout.Part;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files of a directory that {@code skew init} wrote: as its manifest says, or else by the names
 * that a course uses.
 *
 * @param system the scenario
 * @param rules files and directories
 * @param monitoring the files and directories that deploy and configure the monitoring
 * @param pagers the receivers that count as pagers, as if a comment in the routing said so
 */
public record Project(
    Path system,
    Optional<Path> profile,
    List<Path> rules,
    Optional<Path> routing,
    List<Path> monitoring,
    List<String> pagers) {
  public static final String MANIFEST = "skew-project.yaml";

  private static final YamlTree.Kind KIND = new YamlTree.Kind("a project", "system or rules");

  /**
   * Empty if the directory is no project.
   *
   * @param directory the working directory
   * @throws BadInputException if the manifest is invalid, or the names are ambiguous
   */
  public static Optional<Project> find(Path directory) {
    Path manifest = directory.resolve(MANIFEST);
    if (Files.exists(manifest)) {
      return Optional.of(read(manifest));
    }
    // Other tools also have a scenario.yaml.
    Path system = directory.resolve(Starter.SCENARIO_FILE);
    Set<String> keys = FileKind.keysOf(system);
    return FileKind.isSystem(keys)
        ? Optional.of(complete(directory, system, keys, List.of(), List.of(), List.of(), List.of()))
        : Optional.empty();
  }

  /** The project of a command that has no other input, and reports it as missing otherwise. */
  public static Project require(Path directory, String missing) {
    return find(directory)
        .orElseThrow(
            () ->
                new BadInputException(
                    missing + ", or run this in a directory that skew init wrote"));
  }

  public static boolean isManifest(Path file) {
    return file.endsWith(MANIFEST);
  }

  /** Reads a manifest, and reports all of its problems. */
  public static Project read(Path manifest) {
    Problems problems = new Problems(manifest.toString());
    YamlValue root = YamlValue.read(InputFiles.text(manifest, "a project"), KIND, problems);
    Map<String, YamlValue> fields =
        root == null
            ? Map.of()
            : root.fields("system", "profile", "rules", "routing", "monitoring", "pagers");
    List<Path> system = paths(manifest, fields.get("system"), false);
    List<Path> profile = paths(manifest, fields.get("profile"), false);
    List<Path> rules = paths(manifest, fields.get("rules"), true);
    List<Path> routing = paths(manifest, fields.get("routing"), false);
    List<Path> monitoring = paths(manifest, fields.get("monitoring"), true);
    List<String> pagers = names(fields.get("pagers"));
    if (problems.count() > 0) {
      throw new BadInputException(problems.inOrder());
    }
    Path scenario =
        system.isEmpty() ? manifest.resolveSibling(Starter.SCENARIO_FILE) : system.get(0);
    if (!Files.exists(scenario)) {
      throw new BadInputException(
          "%s: there is no %s beside it; set system to the path of your scenario"
              .formatted(manifest, Starter.SCENARIO_FILE));
    }
    return complete(
            manifest.resolveSibling(""),
            scenario,
            FileKind.keysOf(scenario),
            profile,
            rules,
            routing,
            monitoring)
        .withPagers(pagers);
  }

  private Project withPagers(List<String> names) {
    return new Project(system, profile, rules, routing, monitoring, names);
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

  private static List<Path> paths(Path manifest, @Nullable YamlValue value, boolean allowsMany) {
    if (value == null) {
      return List.of();
    }
    if (value.isList() && value.items().isEmpty()) {
      value.reject("is empty; give a path relative to this file, or remove the key");
      return List.of();
    }
    List<Path> paths =
        (allowsMany && value.isList() ? value.items() : List.of(value))
            .stream().flatMap(each -> CourseLayout.resolve(manifest, each).stream()).toList();
    if (!allowsMany && paths.stream().anyMatch(Files::isDirectory)) {
      value.reject("is a directory; name one file");
    }
    return paths;
  }

  /** Finds the files that are not named. The scenario's own profile replaces one beside it. */
  private static Project complete(
      Path directory,
      Path system,
      Set<String> systemKeys,
      List<Path> profile,
      List<Path> rules,
      List<Path> routing,
      List<Path> monitoring) {
    return new Project(
        system,
        profile.isEmpty() && systemKeys.contains("monitoring")
            ? Optional.empty()
            : orUsual(profile, directory, Part.PROFILE).stream().findFirst(),
        orUsual(rules, directory, Part.RULES),
        orUsual(routing, directory, Part.ROUTING).stream().findFirst(),
        monitoring,
        List.of());
  }

  private static List<Path> orUsual(List<Path> named, Path directory, Part part) {
    List<Path> paths = named.isEmpty() ? CourseLayout.usualFiles(directory, Set.of(part)) : named;
    if (part.isSingle() && paths.size() > 1) {
      throw new BadInputException(
          "%s: a project has one %s; remove one, or set %2$s in %s"
              .formatted(InputFiles.listing(paths), part.label(), MANIFEST));
    }
    return paths;
  }

  /** The text of a manifest. The paths are relative to its directory. */
  public static String manifest(
      List<Path> rules, Optional<Path> routing, List<Path> monitoring, List<String> pagers) {
    StringBuilder text =
        new StringBuilder("# The files that skew uses in this directory, relative to it.\n")
            .append("system: " + Starter.SCENARIO_FILE + "\n")
            .append(rules.isEmpty() ? "" : "rules:\n");
    rules.forEach(each -> text.append("  - " + value(each) + "\n"));
    routing.ifPresent(each -> text.append("routing: " + value(each) + "\n"));
    text.append(monitoring.isEmpty() ? "" : "monitoring:\n");
    monitoring.forEach(each -> text.append("  - " + value(each) + "\n"));
    text.append(pagers.isEmpty() ? "" : "pagers:\n");
    pagers.forEach(each -> text.append("  - " + YamlText.blockValue(each) + "\n"));
    return text.toString();
  }

  private static String value(Path path) {
    return YamlText.blockValue(path.toString().replace('\\', '/'));
  }

  /** The files to audit: those of {@link #monitoring}, without the ones that a draft wrote. */
  public List<RepositoryFile> monitoringFiles() {
    return withPagersIn(
        monitoring.stream().flatMap(each -> RepositoryFile.at(each).stream()).toList());
  }

  /** Some files to audit, in which the routings have the comments for the project's pagers. */
  public List<RepositoryFile> withPagersIn(List<RepositoryFile> files) {
    return pagers.isEmpty() ? files : files.stream().map(this::withPagersIn).toList();
  }

  RepositoryFile withPagersIn(RepositoryFile file) {
    Supplier<String> content =
        () -> {
          String text = file.content().get();
          // The project's routing can be a copy, compiled from files that each have some receivers.
          return PagerComments.addTo(
              text,
              pagers.stream().filter(each -> isRouting(file) || defines(text, each)).toList());
        };
    return new RepositoryFile(
        file.name(), file.path(), content, file.otherNames(), file.location());
  }

  private boolean isRouting(RepositoryFile file) {
    return routing.filter(each -> isSame(each, file.location())).isPresent();
  }

  private static boolean isSame(Path file, Optional<Path> other) {
    Path absolute = file.toAbsolutePath().normalize();
    return other.filter(each -> each.toAbsolutePath().normalize().equals(absolute)).isPresent();
  }

  /** The operator puts the namespace and the name of a resource before that of a receiver. */
  private static boolean defines(String text, String receiver) {
    return text.contains("receivers")
        && text.contains(receiver.substring(receiver.lastIndexOf('/') + 1));
  }

  /** The text of the routing, with the comments for the project's pagers. */
  public Optional<SourceText> routingText() {
    return routing.map(
        file ->
            new SourceText(
                file.toString(), PagerComments.addTo(InputFiles.routingText(file), pagers)));
  }

  /** The system, followed by the other files. */
  public List<Path> files() {
    return Stream.of(Stream.of(system), profile.stream(), rules.stream(), routing.stream())
        .flatMap(each -> each)
        .toList();
  }
}

package dev.skew.serve.cli.scenario;

import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.files.FileTree;
import dev.skew.monitoring.files.LeftOut;
import dev.skew.monitoring.input.FileKind;
import dev.skew.monitoring.input.FoundRouting;
import dev.skew.monitoring.input.FoundRules;
import dev.skew.monitoring.input.MonitoringDirectory;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.observe.pager.Routing;
import dev.skew.project.Project;
import dev.skew.rehearse.catalog.ScenarioBase;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.training.input.CourseReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads the files and directories of {@code skew check}, each file once. */
final class CheckInputs {

  /**
   * A file's text, or the problems that kept it from being read.
   *
   * @param hasRoutingToo whether a file of rules also has a routing, as the output of Helm can
   */
  record Input(
      Path file, String text, FileKind kind, List<String> problems, boolean hasRoutingToo) {
    Input(Path file, String text, FileKind kind, List<String> problems) {
      this(file, text, kind, problems, false);
    }
  }

  private final List<Input> inputs = new ArrayList<>();
  private final List<Path> ignored = new ArrayList<>();
  private final Set<Path> visited = new HashSet<>();
  private final List<MonitoringDirectory> directories = new ArrayList<>();
  private final List<RepositoryFile> monitoring = new ArrayList<>();
  private final List<String> ruleNotes = new ArrayList<>();
  private final Optional<Project> project;
  private long characters;

  CheckInputs(List<Path> arguments, @Nullable Path routing, Optional<Project> project) {
    this.project = project;
    for (Path argument : arguments) {
      if (Files.isDirectory(argument)) {
        addDirectory(argument);
      } else {
        addNamed(read(argument));
      }
    }
    if (routing != null) {
      Input input = read(routing);
      addNamed(new Input(routing, input.text(), FileKind.ROUTING, input.problems()));
    }
  }

  List<Path> filesOf(FileKind kind) {
    return inputs.stream().filter(each -> each.kind == kind).map(Input::file).toList();
  }

  List<Input> all() {
    return inputs;
  }

  /** The files to audit; none unless there is exactly one routing. */
  List<RepositoryFile> audited() {
    return filesOf(FileKind.ROUTING).size() == 1 ? monitoring : List.of();
  }

  /** Notes on what was not checked. */
  List<String> notes(Predicate<Path> isChecked, boolean isAudited) {
    Predicate<Path> isUsed =
        isChecked.or(file -> visited.contains(file.toAbsolutePath().normalize()));
    List<String> notes = new ArrayList<>(ruleNotes);
    directories.forEach(each -> notes.addAll(each.notes(isUsed)));
    Set<Path> ofWiring = new HashSet<>(); // never iterated
    if (isAudited) {
      directories.forEach(each -> ofWiring.addAll(each.wiringFiles()));
    }
    List<Path> unknown =
        ignored.stream().filter(file -> !ofWiring.contains(file)).filter(isUsed.negate()).toList();
    if (unknown.size() > InputFiles.MAX_LISTED) {
      notes.add("ignored files of unknown type: " + InputFiles.listing(unknown));
    } else {
      unknown.forEach(file -> notes.add(file + ": ignored; unknown type of file"));
    }
    return notes;
  }

  private void addNamed(Input input) {
    RepositoryFile file = new RepositoryFile(input.file.toString(), "", input::text);
    List<Input> parts = mayEmbedMonitoring(input) ? partsOf(input, file) : List.of(input);
    if (parts.stream()
            .anyMatch(each -> each.kind == FileKind.RULES || each.kind == FileKind.ROUTING)
        && !visited.contains(input.file.toAbsolutePath().normalize())) {
      monitoring.add(file);
    }
    parts.forEach(this::add);
  }

  /** A profile and a scenario are also the guesses for the files of other programs. */
  private static boolean mayEmbedMonitoring(Input input) {
    return switch (input.kind) {
      case PROFILE -> true;
      case SCENARIO -> FileKind.ofFound("", input.text).isEmpty();
      case RULES -> !input.hasRoutingToo && input.text.contains("receivers");
      default -> false;
    };
  }

  private List<Input> partsOf(Input input, RepositoryFile file) {
    Optional<FoundRules> rules =
        Optional.of(FoundRules.named(file.name(), input.text))
            .filter(each -> each.isExtracted() || input.kind == FileKind.RULES);
    List<Input> parts =
        ofMonitoring(input.file, rules, FoundRouting.in(Wiring.read(List.of(file))));
    return parts.isEmpty() ? List.of(input) : parts;
  }

  private void addDirectory(Path root) {
    MonitoringDirectory directory = new MonitoringDirectory(root);
    directories.add(directory);
    monitoring.addAll(directory.files());
    List<FoundRouting> routings = directory.routings();
    Set<RepositoryFile> others = Set.copyOf(directory.otherFiles());
    boolean hasInput = false;
    for (RepositoryFile file : directory.files()) {
      Path path = directory.pathOf(file.name());
      List<Input> found =
          isOwnFile(path, file)
              ? List.of(read(path))
              : ofMonitoring(
                  path,
                  directory.rulesIn(file.name()),
                  routings.stream().filter(each -> each.file().equals(file.name())).toList());
      found.forEach(this::add);
      if (!found.isEmpty() || CourseReader.isManifest(path)) {
        hasInput = true;
      } else if (others.contains(file) && !LeftOut.isHidden(file.path())) {
        ignored.add(path);
      }
    }
    if (!hasInput) {
      add(
          failed(
              root,
              List.of(
                  root
                      + ": nothing to check; expected rules, scenarios or other Skew input files")));
    }
  }

  private static boolean isOwnFile(Path path, RepositoryFile file) {
    if (!FileTree.YAML_OR_JSON.matcher(file.path()).find()) {
      return false;
    }
    Optional<FileKind> kind =
        file.text()
            .map(text -> FileKind.ofFound(file.path(), text))
            .orElseGet(() -> Optional.of(FileKind.SCENARIO).filter(any -> FileKind.isSystem(path)));
    return Project.isManifest(path)
        || kind.filter(each -> each == FileKind.SCENARIO || !CourseReader.isManifest(path))
            .isPresent();
  }

  private List<Input> ofMonitoring(
      Path file, Optional<FoundRules> rules, List<FoundRouting> routings) {
    List<Input> found = new ArrayList<>();
    boolean sharesText =
        rules.filter(each -> !each.isExtracted()).isPresent()
            && routings.stream().anyMatch(each -> !each.isCompiled());
    rules.ifPresent(each -> found.add(ofRules(file, each, sharesText)));
    for (int i = 0; i < routings.size(); i++) {
      FoundRouting routing = routings.get(i);
      if (routing.isCompiled()) {
        String label = routings.size() == 1 ? " (compiled)" : " (compiled, %d)".formatted(i + 1);
        found.add(new Input(Path.of(file + label), routing.text(), FileKind.ROUTING, List.of()));
      } else if (!sharesText) {
        found.add(new Input(file, routing.text(), FileKind.ROUTING, List.of()));
      }
    }
    return found;
  }

  private Input ofRules(Path file, FoundRules rules, boolean hasRoutingToo) {
    ruleNotes.addAll(rules.notes());
    return new Input(
        Path.of(rules.nameAs(file.toString())),
        rules.text(),
        FileKind.RULES,
        rules.problems(),
        hasRoutingToo);
  }

  private void add(Input input) {
    if (visited.add(input.file().toAbsolutePath().normalize())) {
      String text = project.map(each -> each.withPagers(input.file, input.text)).orElse(input.text);
      inputs.add(new Input(input.file, text, input.kind, input.problems, input.hasRoutingToo));
      characters += input.text().length();
    }
    if (characters > InputFiles.MAX_TOTAL_CHARACTERS) {
      throw new BadInputException(
          "%s: the files exceed %d characters in total; name fewer files"
              .formatted(input.file(), InputFiles.MAX_TOTAL_CHARACTERS));
    }
  }

  private static Input read(Path file) {
    try {
      String text = InputFiles.anyText(file);
      FileKind kind = Project.isManifest(file) ? FileKind.PROJECT : FileKind.of(text);
      boolean hasBase = kind == FileKind.SCENARIO && ScenarioBase.isNamedIn(text);
      return new Input(
          file,
          hasBase ? InputFiles.scenarioText(file) : text,
          kind,
          List.of(),
          kind == FileKind.RULES && Routing.isConfiguration(text));
    } catch (BadInputException e) {
      return failed(file, e.problems());
    }
  }

  private static Input failed(Path file, List<String> problems) {
    return new Input(file, "", FileKind.SCENARIO, problems);
  }
}

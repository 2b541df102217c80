package dev.skew.serve.cli.scenario;

import dev.skew.alerts.coverage.PresumedPages;
import dev.skew.rehearse.init.Notes;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.input.RuleDirectory;
import dev.skew.setup.project.Project;
import dev.skew.setup.read.Documents;
import dev.skew.setup.read.Inputs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rules and the routing among the inputs of {@code skew init --from}, which a project uses.
 *
 * @param copiedRules the rules of the inputs that other commands cannot read
 * @param assumedRouting the text of a routing for the team's own severities; may be empty
 */
record InitManifest(
    List<Path> rules, String copiedRules, Optional<Path> routing, String assumedRouting) {

  private static final String ASSUMED_ROUTING = "alertmanager.yml";

  static final String COPIED_RULES = "copied-rules.yml";

  static InitManifest of(Inputs inputs, List<String> sources, Notes notes) {
    List<Path> rules = new ArrayList<>();
    StringBuilder copied = new StringBuilder();
    for (String name : inputs.ruleFiles()) {
      if (canBeReadAgain(Path.of(name))) {
        rules.add(Path.of(name));
      } else {
        copied.append(inputs.ruleText(name));
      }
    }
    for (String source : sources) {
      // A directory of nothing but rules is recorded whole, so that later files count too.
      if (!InitSources.isUrl(source) && Files.isDirectory(Path.of(source))) {
        List<Path> files =
            RuleDirectory.files(Path.of(source)).stream().map(Path::normalize).toList();
        if (!files.isEmpty() && rules.containsAll(files)) {
          rules.removeAll(files);
          rules.add(Path.of(source));
        }
      }
    }
    List<Path> routing = lasting(inputs.routingFiles(), notes);
    routing.stream()
        .skip(1)
        .forEach(
            each -> notes.omit("Alertmanager configurations after the first", each.toString()));
    return new InitManifest(
        rules,
        copied.toString(),
        routing.stream().findFirst(),
        inputs.routingFiles().isEmpty() ? PresumedPages.routingFile(inputs.rules()) : "");
  }

  private static List<Path> lasting(List<String> names, Notes notes) {
    List<Path> files = new ArrayList<>();
    for (String name : names) {
      if (canBeReadAgain(Path.of(name))) {
        files.add(Path.of(name));
      } else {
        notes.omit(
            "Routing that the project lacks; save it as alertmanager.yml in plain UTF-8", name);
      }
    }
    return files;
  }

  /** A pipe is gone afterward, and other commands read neither gzip, UTF-16 nor Helm's messages. */
  private static boolean canBeReadAgain(Path file) {
    try {
      return Files.isRegularFile(file)
          && !file.toString().matches("/dev/(stdin|fd/.*)|/proc/.*")
          && Documents.isPlain(InputFiles.anyText(file));
    } catch (BadInputException e) {
      return false;
    }
  }

  /** The texts of the files by their names, for a directory that need not exist. */
  Map<String, String> files(Path directory) {
    Map<String, String> files = new LinkedHashMap<>();
    List<Path> paths =
        new ArrayList<>(rules.stream().map(each -> relative(directory, each)).toList());
    if (!copiedRules.isEmpty()) {
      paths.add(Path.of(COPIED_RULES));
      files.put(COPIED_RULES, "# Copied by skew init from its inputs.\n" + copiedRules);
    }
    if (!assumedRouting.isEmpty()
        && Stream.of(ASSUMED_ROUTING, "alertmanager.yaml")
            .map(directory::resolve)
            .noneMatch(Files::exists)) {
      files.put(ASSUMED_ROUTING, assumedRouting);
    }
    if (!paths.isEmpty() || routing.isPresent()) {
      files.put(
          Project.MANIFEST,
          Project.manifest(paths, routing.map(each -> relative(directory, each))));
    }
    return files;
  }

  /** The real path of a directory whose last parts may not exist yet. */
  private static Path real(Path directory) throws IOException {
    Path parent = directory.getParent();
    return parent == null || Files.exists(directory)
        ? directory.toRealPath()
        : real(parent).resolve(directory.getFileName()).normalize();
  }

  /** Keeps symbolic links, unless one makes {@code ..} lead elsewhere. */
  private static Path relative(Path directory, Path file) {
    Path plain =
        directory.toAbsolutePath().normalize().relativize(file.toAbsolutePath().normalize());
    try {
      Path reached = real(directory.toAbsolutePath()).resolve(plain).normalize();
      Path path =
          Files.exists(reached) && Files.isSameFile(reached, file)
              ? plain
              : real(directory.toAbsolutePath()).relativize(file.toRealPath());
      return path.toString().isEmpty() ? Path.of(".") : path;
    } catch (IOException e) {
      throw new BadInputException(file + ": " + InputFiles.reason(file, e));
    }
  }
}

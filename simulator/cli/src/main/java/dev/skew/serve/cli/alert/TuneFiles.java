package dev.skew.serve.cli.alert;

import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.observe.pager.PagerComments;
import dev.skew.project.Project;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.result.DisplayText;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules and the routing of a tuning: those that its options name, or else those of the project.
 *
 * @param audited the project whose monitoring is audited, unless options replace its rules or
 *     routing
 * @param pagers the paging receivers of the project that gave the routing
 * @param isWholeProject whether the project gave all inputs
 */
record TuneFiles(
    List<Path> rules,
    Optional<Path> routing,
    Optional<Project> audited,
    List<String> pagers,
    boolean isWholeProject) {

  private static final String NO_RULES = "missing RULES; name rule files or a built-in";

  /**
   * Also gives the scenarios their files from the project.
   *
   * @param directory the working directory
   */
  static TuneFiles resolve(
      List<Path> rules, Optional<Path> routing, TuneScenarios scenarios, Path directory) {
    Optional<Project> found;
    if (!rules.isEmpty()) {
      found = Optional.empty();
    } else if (scenarios.namesSystem()) {
      found = Project.find(directory);
    } else {
      found = Optional.of(Project.require(directory, NO_RULES));
    }
    scenarios.resolveIn(found);
    if (found.isEmpty()) {
      return new TuneFiles(rules, routing, Optional.empty(), List.of(), false);
    }

    Project project = found.get();
    if (project.rules().isEmpty() && !scenarios.namesSystem()) {
      throw new BadInputException(
          "this project has no alert rules, so no failure pages; put yours in rules.yml, or try the built-in ones with --system "
              + project.system());
    }
    return new TuneFiles(
        project.rules(),
        routing.or(project::routing),
        found.filter(each -> routing.isEmpty() && !each.rules().isEmpty()),
        routing.isEmpty() ? project.pagers() : List.of(),
        routing.isEmpty() && !scenarios.overridesProject());
  }

  /** Says which files of the project in a directory are left out because rule files are named. */
  Optional<String> unusedProject(TuneScenarios scenarios, Path directory) {
    Map<String, Path> unused = new LinkedHashMap<>();
    try {
      Project.find(directory).ifPresent(project -> unused.putAll(unusedIn(project, scenarios)));
    } catch (BadInputException e) {
      return Optional.empty(); // a project that is not used need not be valid
    }
    if (unused.isEmpty()) {
      return Optional.empty();
    }
    String options =
        unused.entrySet().stream()
            .map(
                each -> "--" + each.getKey() + " " + DisplayText.quoted(each.getValue().toString()))
            .collect(Collectors.joining(" "));
    return Optional.of(
        "with named rule files, this project's %s %s not used; name no rule files, or add %s"
            .formatted(
                String.join(", ", unused.keySet()).replaceFirst(", (?=\\w+$)", " and "),
                unused.size() == 1 ? "is" : "are",
                options));
  }

  /** By the option that takes each file. */
  private Map<String, Path> unusedIn(Project project, TuneScenarios scenarios) {
    Map<String, Path> unused = new LinkedHashMap<>();
    if (!scenarios.namesRuns()) {
      unused.put("system", project.system());
    }
    if (!scenarios.namesProfile()) {
      project.profile().ifPresent(file -> unused.put("profile", file));
    }
    if (routing.isEmpty()) {
      project.routing().ifPresent(file -> unused.put("routing", file));
    }
    return unused;
  }

  /** The built-in rules can be tested, but not edited. */
  void requireOwnRules() {
    if (rules.isEmpty()) {
      throw new BadInputException(NO_RULES);
    }
  }

  Optional<SourceText> routingText() {
    return routing.map(
        file ->
            new SourceText(
                file.toString(), PagerComments.addTo(InputFiles.routingText(file), pagers)));
  }

  /** Empty without a project to audit. */
  List<RepositoryFile> monitoring() {
    return audited.map(Project::monitoringFiles).orElse(List.of());
  }

  /** Its files and directories. */
  Stream<Path> paths() {
    return Stream.of(
            rules.stream(),
            routing.stream(),
            audited.stream().flatMap(each -> each.monitoring().stream()))
        .flatMap(each -> each);
  }

  /** The routing with a leading space, for printed commands. */
  String routingArgument() {
    return routing.map(each -> " --routing " + DisplayText.quoted(each.toString())).orElse("");
  }
}

package dev.skew.serve.cli.alert;

import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.observe.pager.PagerComments;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.result.DisplayText;
import dev.skew.setup.project.Project;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rules and the routing of a tuning: those that its options name, or else those of the project.
 *
 * @param audited the project whose monitoring is audited, unless options replace its rules or
 *     routing
 * @param pagers those of the project that has given the routing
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

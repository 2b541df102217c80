package dev.skew.training.input;

import dev.skew.kernel.text.BadFileException;
import dev.skew.monitoring.input.RuleFiles;
import dev.skew.monitoring.input.ScenarioRules;
import dev.skew.observe.pager.Routing;
import dev.skew.project.FilePart;
import dev.skew.project.TeamFiles;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputMessages;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.course.DrillFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the user gave instead of a drill's own files. An empty component replaces nothing.
 *
 * @param rules files, directories and built-in names
 * @param routing an Alertmanager configuration, which may contain credentials
 * @param runbooks the project's, which a {@code course.yaml} or a drill can replace
 * @param history the length of the healthy monitoring data before the drill
 */
public record FileOverrides(
    List<Path> rules,
    Optional<SourceText> routing,
    Optional<MonitoringProfile> profile,
    List<Path> runbooks,
    Optional<Duration> history) {

  public static final FileOverrides NONE =
      new FileOverrides(List.of(), Optional.empty(), Optional.empty(), List.of(), Optional.empty());

  public FileOverrides {
    rules = List.copyOf(rules);
  }

  public static FileOverrides of(TeamFiles team, Optional<Duration> history) {
    return new FileOverrides(
        team.inUse().rules(), team.routing(), team.profile(), team.runbooks(), history);
  }

  /** The parts that are still read from the course. */
  Set<FilePart> partsOfCourse() {
    return FilePart.otherThan(!rules.isEmpty(), routing.isPresent(), profile.isPresent());
  }

  /** The files of a drill, with these in their place. */
  DrillFiles applyTo(DrillFiles own, Scenario scenario, InputMessages messages) {
    try {
      String profileText =
          profile.flatMap(MonitoringProfile::source).map(SourceText::text).orElse(own.profile());
      String routingText =
          routing.isPresent() ? readRouting(routing.get(), messages) : own.routing();
      DrillFiles files =
          new DrillFiles(own.rules(), routingText, profileText, own.runbooks(), own.dashboards());
      // The profile decides the dialect in which the rules are read.
      return rules.isEmpty()
          ? files
          : files.withRules(readRules(files.applyTo(scenario), messages));
    } catch (BadFileException e) {
      throw new BadInputException(e.problems());
    }
  }

  private static String readRouting(SourceText file, InputMessages messages) {
    Routing read = RuleFiles.routing(file);
    read.notes().forEach(messages::note);
    return read.text();
  }

  private List<SourceText> readRules(Scenario monitored, InputMessages messages) {
    return ScenarioRules.requireUsable(ScenarioRules.read(rules, monitored, messages))
        .files()
        .stream()
        .map(each -> SourceText.ofRules(each.rules().name(), each.text()))
        .toList();
  }

  Scenario applyHistoryTo(Scenario scenario) {
    return history.map(scenario::withHistory).orElse(scenario);
  }

  /**
   * A warning if the team's rules need more history than a drill has. The warning can reveal when
   * the incident starts, so a trainee must not see it before the end.
   */
  public Optional<String> lookbackWarning(CourseDrill drill) {
    return drill.files().rules().isEmpty()
        ? Optional.empty()
        : ScenarioRules.lookbackWarning(drill.alerting().rules(), applyHistoryTo(drill.scenario()));
  }
}

package dev.skew.serve.sandbox;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleSource;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.recording.Recording;
import dev.skew.rehearse.scenario.AwaitedRules;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.ProfileWarnings;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.training.course.DrillFiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The rules and other monitoring files of a sandbox or job, as they are stored.
 *
 * @param rules empty for the built-in rules
 * @param routing an Alertmanager configuration without credentials; empty for the default
 * @param profile empty for the profile of the scenario
 * @param missedScrape set only to reproduce a routine event
 * @param ignoredAlerts alerts that do not count as pages, from a recording or a sweep
 * @param historyMillis replaces the history of the scenario, from a recording or a sweep
 * @param runbooks in addition to the server's; see {@link DrillFiles}
 * @param dashboards in addition to the built-in ones
 */
public record MonitoringFiles(
    List<SandboxDefinition.RuleText> rules,
    String routing,
    String profile,
    @Nullable MissedScrape missedScrape,
    List<String> ignoredAlerts,
    @Nullable Long historyMillis,
    List<SourceText> runbooks,
    List<SourceText> dashboards) {

  public static final MonitoringFiles NONE = of(DrillFiles.NONE);

  /** The name of a rule file that was sent without one. */
  public static final String UNNAMED = "rules";

  /** The second release stored no runbooks or dashboards. */
  public MonitoringFiles {
    rules = List.copyOf(rules);
    ignoredAlerts = List.copyOf(ignoredAlerts);
    runbooks = runbooks == null ? List.of() : List.copyOf(runbooks);
    dashboards = dashboards == null ? List.of() : List.copyOf(dashboards);
  }

  public static MonitoringFiles of(DrillFiles files) {
    return new MonitoringFiles(
        files.rules().stream()
            .map(each -> new SandboxDefinition.RuleText(each.name(), each.text()))
            .toList(),
        files.routing(),
        files.profile(),
        null,
        List.of(),
        null,
        files.runbooks(),
        files.dashboards());
  }

  public MonitoringFiles withRules(List<SandboxDefinition.RuleText> other) {
    return new MonitoringFiles(
        other, routing, profile, missedScrape, ignoredAlerts, historyMillis, runbooks, dashboards);
  }

  public MonitoringFiles withMissedScrape(@Nullable MissedScrape other) {
    return new MonitoringFiles(
        rules, routing, profile, other, ignoredAlerts, historyMillis, runbooks, dashboards);
  }

  /** A copy with the settings of a recording. */
  public MonitoringFiles withSettingsOf(Recording recording) {
    return withSettings(recording.ignoredAlerts(), recording.history());
  }

  public MonitoringFiles withSettings(List<String> ignored, Optional<Duration> history) {
    return new MonitoringFiles(
        rules,
        routing,
        profile,
        missedScrape,
        ignored,
        history.map(Duration::toMillis).orElse(null),
        runbooks,
        dashboards);
  }

  public Optional<Duration> history() {
    return Optional.ofNullable(historyMillis).map(Duration::ofMillis);
  }

  /** The scenario with this profile and history, and with the rules that it waits for. */
  public Scenario applyTo(Scenario scenario) throws BadFileException {
    Scenario filled = history().map(scenario::withHistory).orElse(scenario);
    Scenario monitored =
        profile.isEmpty()
            ? filled
            : filled.withMonitoring(MonitoringProfile.read("profile", profile));
    return rules.isEmpty() || !AwaitedRules.mayApplyTo(monitored)
        ? monitored
        : AwaitedRules.bind(monitored, readRules(monitored.monitoring()).groups());
  }

  /** Parses the rules and routing for a scenario to which the profile has been applied. */
  public MonitoringSetup read(Scenario scenario) throws BadFileException {
    RuleFile parsed =
        rules.isEmpty()
            ? new RuleFile("the built-in rules", scenario.builtInRules())
            : readRules(scenario.monitoring());
    List<String> warnings = new ArrayList<>(ProfileWarnings.of(scenario));
    if (rules.isEmpty() && scenario.drill().filter(part -> !part.rules().isEmpty()).isPresent()) {
      warnings.add(
          "drill.rules: a server reads no files, so the built-in rules apply; send yours in the field rules");
    }
    return new MonitoringSetup(this, parsed, readRouting(), warnings);
  }

  /** The errors of further files are attached to the first as suppressed exceptions. */
  private RuleFile readRules(MonitoringProfile effective) throws BadFileException {
    List<RuleFile> files = new ArrayList<>();
    List<BadFileException> errors = new ArrayList<>();
    for (SandboxDefinition.RuleText each : rules) {
      try {
        files.add(RuleFile.read(each.file(), each.text(), effective.dialect()));
      } catch (BadFileException e) {
        errors.add(e);
      }
    }
    if (!errors.isEmpty()) {
      errors.stream().skip(1).forEach(errors.get(0)::addSuppressed);
      throw errors.get(0);
    }
    return RuleFile.merge(files.size() == 1 ? files.get(0).name() : UNNAMED, files);
  }

  private Optional<Routing> readRouting() throws BadFileException {
    return routing.isEmpty() ? Optional.empty() : Optional.of(Routing.read("routing", routing));
  }

  /** The rule files in the form that requests and responses use. */
  public List<RuleSource> sources() {
    return rules.stream().map(each -> new RuleSource(each.file(), each.text())).toList();
  }
}

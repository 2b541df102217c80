package dev.skew.serve.sandbox;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleSource;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.recording.Recording;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.ProfileWarnings;
import dev.skew.rehearse.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The rules, routing and profile of a sandbox or job, as they are stored.
 *
 * @param rules empty for the built-in rules
 * @param routing an Alertmanager configuration without credentials; empty for the default
 * @param profile empty for the profile of the scenario
 * @param missedScrape set only to reproduce a routine event
 * @param ignoredAlerts alerts that do not count as pages, from an uploaded recording
 * @param historyMillis replaces the history of the scenario, from an uploaded recording
 */
public record MonitoringFiles(
    List<SandboxDefinition.RuleText> rules,
    String routing,
    String profile,
    @Nullable MissedScrape missedScrape,
    List<String> ignoredAlerts,
    @Nullable Long historyMillis) {

  public static final MonitoringFiles NONE =
      new MonitoringFiles(List.of(), "", "", null, List.of(), null);

  /** The name of a rule file that was sent without one. */
  public static final String UNNAMED = "rules";

  public MonitoringFiles {
    rules = List.copyOf(rules);
    ignoredAlerts = List.copyOf(ignoredAlerts);
  }

  public MonitoringFiles withRules(List<SandboxDefinition.RuleText> other) {
    return new MonitoringFiles(other, routing, profile, missedScrape, ignoredAlerts, historyMillis);
  }

  public MonitoringFiles withMissedScrape(@Nullable MissedScrape other) {
    return new MonitoringFiles(rules, routing, profile, other, ignoredAlerts, historyMillis);
  }

  /** A copy with the settings that only a recording can have. */
  public MonitoringFiles withSettingsOf(Recording recording) {
    return new MonitoringFiles(
        rules,
        routing,
        profile,
        missedScrape,
        recording.ignoredAlerts(),
        recording.history().map(Duration::toMillis).orElse(null));
  }

  public Optional<Duration> history() {
    return Optional.ofNullable(historyMillis).map(Duration::ofMillis);
  }

  /** The scenario with this profile and history. */
  public Scenario applyTo(Scenario scenario) throws BadFileException {
    Scenario filled = history().map(scenario::withHistory).orElse(scenario);
    return profile.isEmpty()
        ? filled
        : filled.withMonitoring(MonitoringProfile.read("profile", profile));
  }

  /** Parses the rules and routing for a scenario to which the profile has been applied. */
  public MonitoringSetup read(Scenario scenario) throws BadFileException {
    RuleFile parsed =
        rules.isEmpty()
            ? new RuleFile("the built-in rules", scenario.builtInRules())
            : readRules(scenario.monitoring());
    return new MonitoringSetup(this, parsed, readRouting(), ProfileWarnings.of(scenario));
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

package dev.skew.training.course;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.scenario.AwaitedRules;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.rehearse.simulation.AlertingConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The team's files with which a drill is played. An empty one leaves the built-in default.
 *
 * @param routing an Alertmanager configuration without credentials
 * @param runbooks the runbooks, in YAML or Markdown, named by their paths below the directory of
 *     runbooks
 * @param dashboards Grafana's JSON, named without the extension
 */
public record DrillFiles(
    List<SourceText> rules,
    String routing,
    String profile,
    List<SourceText> runbooks,
    List<SourceText> dashboards) {

  public static final DrillFiles NONE = new DrillFiles(List.of(), "", "", List.of(), List.of());

  public DrillFiles {
    rules = List.copyOf(rules);
    runbooks = List.copyOf(runbooks);
    dashboards = List.copyOf(dashboards);
  }

  public DrillFiles withRules(List<SourceText> others) {
    return new DrillFiles(others, routing, profile, runbooks, dashboards);
  }

  /** The scenario with this profile, and with the rules that it waits for. */
  public Scenario applyTo(Scenario scenario) throws BadFileException {
    Scenario monitored =
        profile.isEmpty()
            ? scenario
            : scenario.withMonitoring(MonitoringProfile.read("profile", profile));
    return rules.isEmpty() || !AwaitedRules.mayApplyTo(monitored)
        ? monitored
        : AwaitedRules.bind(monitored, alerting(monitored).rules());
  }

  /** Parses the rules and routing for a scenario to which the profile has been applied. */
  public AlertingConfig alerting(Scenario scenario) throws BadFileException {
    List<RuleFile> files = new ArrayList<>();
    for (SourceText file : rules) {
      files.add(RuleFile.read(file.name(), file.text(), scenario.monitoring().dialect()));
    }
    RuleFile all = RuleFile.merge("rules", files);
    return new AlertingConfig(
        rules.isEmpty() ? scenario.builtInRules() : all.groups(),
        all.skipped(),
        routing.isEmpty() ? Optional.empty() : Optional.of(Routing.read("routing", routing)));
  }
}

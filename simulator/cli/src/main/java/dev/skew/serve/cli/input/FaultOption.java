package dev.skew.serve.cli.input;

import dev.skew.alerts.SystemPlan;
import dev.skew.monitoring.input.RuleFiles;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.pager.DefaultRouting;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.job.OptionStyle;
import dev.skew.serve.cli.console.Console;

/** Applies {@code --fault}. */
public final class FaultOption {

  private FaultOption() {}

  /** The same file with one fault of the catalogs instead of its timeline, as on a coverage map. */
  public static ScenarioFile withFault(
      ScenarioFile file, String fault, MonitoringOptions options, Console console) {
    ScenarioFile system =
        options.apply(new ScenarioFile(file.file(), file.text(), file.asSystem()), console);
    RuleFile rules = RuleFiles.onSystem(options.rulePaths(), system.scenario()).merged();
    Routing routing =
        options
            .routingSource()
            .map(RuleFiles::routing)
            .map(own -> own.withExternalLabels(system.scenario().monitoring().externalLabels()))
            .orElseGet(
                () ->
                    DefaultRouting.adapt(
                        system.scenario().model().routing(),
                        AlertingConfig.of(rules.groups()).alerts()));
    return SystemPlan.withFault(system, rules, routing, fault, OptionStyle.FLAGS);
  }
}

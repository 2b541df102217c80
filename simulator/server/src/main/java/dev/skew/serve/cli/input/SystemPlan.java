package dev.skew.serve.cli.input;

import dev.skew.alerts.advice.TuningPlan;
import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.compose.ScenarioSections;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.RuleFiles;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.serve.cli.console.Console;
import java.util.Optional;

/** Plans the faults of the system in a scenario file. */
public final class SystemPlan {
  private SystemPlan() {}

  /**
   * Plans a tuning.
   *
   * @param system the scenario of the file, with the profile that applies to it
   */
  public static TuningPlan of(
      ScenarioFile file,
      Scenario system,
      RuleSet rules,
      Optional<RuleSet> against,
      boolean adopts) {
    try {
      ScenarioSections sections = new ScenarioSections(file.file().toString(), file.text(), system);
      return TuningPlan.onSystem(rules, against, sections, system, adopts);
    } catch (BadFileException e) {
      throw new BadInputException(e.problems());
    }
  }

  /** The same file with one fault of the catalogs instead of its timeline, as on a coverage map. */
  public static ScenarioFile withFault(
      ScenarioFile file, String fault, MonitoringOptions options, Console console) {
    Scenario system =
        options
            .apply(new ScenarioFile(file.file(), file.text(), file.asSystem()), console)
            .scenario();
    try {
      RuleSet rules =
          RuleSet.of(
              RuleFiles.onSystem(options.rulePaths(), system).merged(),
              options.routingPath() == null
                  ? system.model().routing()
                  : RuleFiles.routing(options.routingPath()));
      Scenario replay = of(file, system, rules, Optional.empty(), true).replay(fault);
      return new ScenarioFile(file.file(), file.text(), replay);
    } catch (IllegalArgumentException e) {
      throw new BadInputException("--fault: " + e.getMessage());
    } catch (BadFileException e) {
      throw new BadInputException(e.problems());
    }
  }
}

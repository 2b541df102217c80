package dev.skew.alerts;

import dev.skew.kernel.text.BadFileException;
import dev.skew.map.plan.TuningPlan;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.compose.ScenarioSections;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.job.OptionStyle;
import dev.skew.runs.job.RunCache;
import java.util.Optional;

/** Plans the faults of the catalogs on the system in a scenario file. */
public final class SystemPlan {

  private SystemPlan() {}

  static TuningPlan of(
      ScenarioFile system,
      RuleSet rules,
      Optional<RuleSet> against,
      boolean adopts,
      RunCache cache) {
    try {
      ScenarioSections sections =
          new ScenarioSections(system.file().toString(), system.text(), system.scenario());
      return TuningPlan.onSystem(rules, against, sections, system.scenario(), adopts, cache);
    } catch (BadFileException e) {
      throw new BadInputException(e.problems());
    }
  }

  /**
   * The same file with one fault of the catalogs instead of its timeline, as on a coverage map.
   *
   * @param system the system, with the profile that applies to it
   */
  public static ScenarioFile withFault(
      ScenarioFile system, RuleFile rules, Routing routing, String fault, OptionStyle style) {
    try {
      Scenario replay =
          of(system, RuleSet.of(rules, routing), Optional.empty(), true, RunCache.NONE)
              .replay(fault);
      return new ScenarioFile(system.file(), system.text(), replay);
    } catch (IllegalArgumentException e) {
      throw style.invalid("fault", e.getMessage());
    } catch (BadFileException e) {
      throw new BadInputException(e.problems());
    }
  }
}

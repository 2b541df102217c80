package dev.skew.rehearse.tune.advice;

import dev.skew.observe.alert.Rule;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.PlannedScenario;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.rehearse.tune.trial.Experiment;
import java.util.List;
import java.util.Optional;

/** The scenarios that exercise a set of rules, chosen from the metrics that the rules read. */
public final class TuningPlan {

  /** Every seed runs every fault: two seeds select settings, and two validate them. */
  public static final int DEFAULT_SEEDS = 4;

  private final Planner planner;
  private final MonitoringProfile profile;
  private final List<PlannedScenario> scenarios;

  private TuningPlan(Planner planner, MonitoringProfile profile, List<PlannedScenario> scenarios) {
    this.planner = planner;
    this.profile = profile;
    this.scenarios = scenarios;
  }

  /**
   * Plans the runs. The plan is empty if no rule can be tested.
   *
   * @param against earlier rules; their systems are included, so that deleting a rule shows up
   */
  public static TuningPlan of(
      RuleSet ruleSet, Optional<RuleSet> against, MonitoringProfile profile, Model model) {
    Planner planner = new Planner(profile);
    against.ifPresent(planner::add);
    planner.add(ruleSet);
    return new TuningPlan(planner, profile, planner.scenarios(model));
  }

  public List<PlannedScenario> scenarios() {
    return scenarios;
  }

  /**
   * Keeps only the named faults; an empty list keeps all.
   *
   * @throws IllegalArgumentException if a name is not in the plan
   */
  public TuningPlan only(List<String> faults) {
    List<String> known =
        scenarios.stream().flatMap(each -> each.faults().stream()).map(PlannedFault::name).toList();
    for (String fault : faults) {
      if (!known.contains(fault)) {
        throw new IllegalArgumentException(
            "unknown fault '%s'; the plan for these rules has %s"
                .formatted(fault, known.isEmpty() ? "none" : String.join(", ", known)));
      }
    }
    List<PlannedScenario> kept =
        scenarios.stream()
            .map(each -> each.only(faults))
            .filter(each -> !each.faults().isEmpty())
            .toList();
    return faults.isEmpty() ? this : new TuningPlan(planner, profile, kept);
  }

  /** The planned faults that move what an alert reads, in the order of the plan. */
  public List<PlannedFault> aimedAt(Rule.Alerting alert) {
    return scenarios.stream().flatMap(each -> each.faults().stream()).toList();
  }

  public List<Experiment> experiments() {
    return scenarios.stream()
        .map(each -> Experiment.byEntry(each.read().withMonitoring(profile)))
        .toList();
  }

  /** A tuning of the rules that were planned for. */
  public Tuner.Setup setup(RuleSet ruleSet, Tuning.Seeds seeds) {
    return Tuner.Setup.of(ruleSet, experiments(), seeds)
        .untested(rule -> untested(rule).map(UntestedRule::reason));
  }

  Optional<UntestedRule> untested(Rule.Alerting rule) {
    return planner.untested(rule, scenarios);
  }
}

package dev.skew.rehearse.tune.advice;

import dev.skew.observe.alert.Rule;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.PlannedScenario;
import dev.skew.rehearse.tune.Plans;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.rehearse.tune.trial.Experiment;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The scenarios that exercise a set of rules, chosen from the metrics that the rules read. */
public final class TuningPlan {

  /** Every seed runs every fault: two seeds select settings, and two validate them. */
  public static final int DEFAULT_SEEDS = 4;

  private final Planner planner;
  private final Adoption adoption;
  private final List<PlannedScenario> scenarios;
  private final List<String> named;

  private TuningPlan(Planner planner, Adoption adoption, List<String> named) {
    this.planner = planner;
    this.adoption = adoption;
    this.scenarios = planner.scenarios(named);
    this.named = named;
  }

  /**
   * Plans the runs. The plan is empty if no rule can be tested.
   *
   * @param against earlier rules; their systems are included, so that deleting a rule shows up
   */
  public static TuningPlan of(
      RuleSet ruleSet, Optional<RuleSet> against, MonitoringProfile profile, Model model) {
    return of(ruleSet, against, profile, model, true);
  }

  /**
   * The same.
   *
   * @param adopts whether the names that the rules select are adopted
   */
  public static TuningPlan of(
      RuleSet ruleSet,
      Optional<RuleSet> against,
      MonitoringProfile profile,
      Model model,
      boolean adopts) {
    Adoption adoption =
        new Adoption(
            ruleSet.groups(),
            against.map(RuleSet::groups).orElse(List.of()),
            profile,
            adopts,
            model);
    Planner planner =
        new Planner(adoption, model, Stream.concat(against.stream(), Stream.of(ruleSet)).toList());
    return new TuningPlan(planner, adoption, List.of());
  }

  /** The names under which the rules are tested. */
  public Adoption adoption() {
    return adoption;
  }

  /** What a report says about the runtime of the application, if that runs and has one. */
  public Optional<String> runtimeNote() {
    String application = SystemChoice.APPLICATION.label();
    return adoption
        .runtimeNote()
        .filter(note -> scenarios.stream().anyMatch(each -> each.name().equals(application)));
  }

  public List<PlannedScenario> scenarios() {
    return scenarios;
  }

  /**
   * Runs exactly the named faults, aimed or not; an empty list changes nothing.
   *
   * @throws IllegalArgumentException if no system has a fault of that name
   */
  public TuningPlan only(List<String> faults) {
    List<String> known =
        Plans.ALL.stream().flatMap(each -> each.faults().stream()).map(PlannedFault::name).toList();
    List<String> planned = faults().map(PlannedFault::name).toList();
    for (String fault : faults) {
      if (!known.contains(fault)) {
        throw new IllegalArgumentException(
            "unknown fault '%s'; the plan for these rules has %s; docs/tuning.md lists all faults"
                .formatted(fault, planned.isEmpty() ? "none" : String.join(", ", planned)));
      }
    }
    return faults.isEmpty() ? this : new TuningPlan(planner, adoption, List.copyOf(faults));
  }

  /** The planned faults that move what an alert reads, in the order of the plan. */
  public List<PlannedFault> aimedAt(Rule.Alerting alert) {
    List<String> names = planner.aimedAt(alert);
    return faults().filter(each -> names.contains(each.name())).toList();
  }

  /**
   * The faults of the systems that a group of alerts is aimed at, if they would run for it alone.
   */
  Set<String> relevantTo(List<Rule.Alerting> group) {
    Set<String> aimed =
        group.stream().flatMap(each -> planner.aimedAt(each).stream()).collect(Collectors.toSet());
    List<String> alone = named.isEmpty() ? planner.defaultsFor(group) : named;
    return scenarios.stream()
        .map(each -> each.faults().stream().map(PlannedFault::name).toList())
        .filter(names -> names.stream().anyMatch(aimed::contains))
        .flatMap(List::stream)
        .filter(alone::contains)
        .collect(Collectors.toSet());
  }

  /**
   * The profile under which a run shows an error to the rules as they are written, if it needs one.
   */
  public Optional<String> profileFor(Tuning.DetectionError error, Tuning tuning) {
    return adoption.profileText(
        tuning.rules().stream()
            .filter(
                each ->
                    error.alarms().contains(each.name())
                        || error
                            .fault()
                            .filter(fault -> planner.aimedAt(each.rule()).contains(fault.label()))
                            .isPresent())
            .map(Tuning.RuleTuning::rule)
            .findFirst());
  }

  private Stream<PlannedFault> faults() {
    return scenarios.stream().flatMap(each -> each.faults().stream());
  }

  public List<Experiment> experiments() {
    return scenarios.stream()
        .map(each -> Experiment.byEntry(each.read().withMonitoring(adoption.profile())))
        .toList();
  }

  /** A tuning of the rules that were planned for. */
  public Tuner.Setup setup(RuleSet ruleSet, Tuning.Seeds seeds) {
    return Tuner.Setup.of(ruleSet, experiments(), seeds)
        .untested(rule -> untested(rule).map(UntestedRule::reason))
        .planned(this);
  }

  /** Whether the routine runs, or else the other runs, of a scenario do not evaluate a rule. */
  boolean isLeftOut(Rule.Alerting rule, String scenario, boolean isRoutine) {
    return planner.isLeftOut(rule, scenario, isRoutine);
  }

  Optional<UntestedRule> untested(Rule.Alerting rule) {
    return planner.untested(rule, scenarios);
  }
}

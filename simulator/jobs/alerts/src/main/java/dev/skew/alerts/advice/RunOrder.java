package dev.skew.alerts.advice;

import dev.skew.alerts.coverage.FaultRun;
import dev.skew.alerts.coverage.Harm;
import dev.skew.alerts.trial.TrialOutcome;
import dev.skew.alerts.trial.TuningTrial;
import dev.skew.observe.alert.Rule;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.FaultUse;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides from earlier outcomes which faults of a team's system still need to run, and for how
 * long. A family starts with its largest size, and continues until a size does no harm. Smaller
 * sizes then run only for a rule that nothing has fired yet, or if they are the smallest real
 * fault.
 *
 * @param planned the faults that may run
 */
record RunOrder(SystemPlanner planner, List<PlannedFault> planned) {
  /** The names of the faults to run next; empty at the end. */
  Set<String> next(List<TrialOutcome> outcomes) {
    Map<String, List<FaultRun>> runs = FaultRun.byName(outcomes, planner.presumed());
    Map<TrialOutcome.Key, TrialOutcome> idle = TrialOutcome.idleRuns(outcomes);
    Set<String> due = new TreeSet<>();
    for (List<PlannedFault> family : families(name -> true)) {
      int harmlessSize = 0;
      for (PlannedFault each : family) {
        if (each.size() < harmlessSize) {
          break;
        }
        List<FaultRun> own = runs.get(each.name());
        if (own == null) {
          due.add(each.name());
          break;
        }
        if (own.stream().noneMatch(run -> callsForSmaller(run, run.idleAmong(idle)))) {
          harmlessSize = each.size();
        }
      }
    }
    if (due.isEmpty()) {
      planner.ruleSets().forEach((index, rules) -> addAimed(index, rules, runs, due));
    }
    return due;
  }

  private void addAimed(
      int ruleSet, RuleSet rules, Map<String, List<FaultRun>> runs, Set<String> due) {
    for (int i = 0; i < rules.alerts().size(); i++) {
      int rule = i;
      List<String> aimed = planner.aimedAt(rules.alerts().get(i));
      boolean isSettled =
          aimed.stream()
              .filter(runs::containsKey)
              .anyMatch(
                  name ->
                      runs.getOrDefault(name, List.of()).stream()
                          .allMatch(run -> run.holds(ruleSet, rule)));
      aimed.stream()
          .filter(
              name ->
                  !runs.containsKey(name)
                      && planner.fault(name).fault().use().filter(FaultUse::isSmallest).isPresent())
          .forEach(due::add);
      if (!isSettled) {
        families(name -> aimed.contains(name) && !runs.containsKey(name))
            .forEach(family -> due.add(family.get(0).name()));
      }
    }
  }

  /** Some faults by family, each from the largest size to the smallest. */
  private Collection<List<PlannedFault>> families(Predicate<String> isSelected) {
    return planned.stream()
        .filter(each -> isSelected.test(each.name()))
        .sorted(Comparator.comparingInt(each -> -each.size()))
        .collect(Collectors.groupingBy(PlannedFault::family, TreeMap::new, Collectors.toList()))
        .values();
  }

  /** Any size of a harmful fault can be a gap, whether a larger one pages or not. */
  private boolean callsForSmaller(FaultRun run, TrialOutcome idle) {
    return !run.isValid()
        || run.harm().level() != Harm.Level.NONE
        || (doesDamage(run)
            && planner.ruleSets().keySet().stream().anyMatch(set -> run.pages(set, idle)));
  }

  private boolean doesDamage(FaultRun run) {
    return run.harm().level() != Harm.Level.NONE || !planner.fault(run.name()).risk().isEmpty();
  }

  /** The same run with a longer fault, if a slow rule might still fire or send the first page. */
  Optional<TuningTrial> longer(TrialOutcome outcome, Map<TrialOutcome.Key, TrialOutcome> idle) {
    FaultRun run = new FaultRun(outcome, planner.presumed());
    if (outcome.fault().isEmpty() || !run.isValid()) {
      return Optional.empty();
    }
    Set<Rule.Alerting> fired = new HashSet<>(); // never iterated
    planner
        .ruleSets()
        .forEach(
            (index, rules) ->
                run.alerts(index).forEach(each -> fired.add(rules.alerts().get(each.rule()))));
    long millis = planner.aimedMillis(run.name(), rule -> !fired.contains(rule));
    boolean pages =
        planner.ruleSets().keySet().stream().allMatch(set -> run.pages(set, run.idleAmong(idle)));
    if (doesDamage(run) && !pages) {
      boolean hurts = run.harm().level() == Harm.Level.LASTING;
      millis = Math.max(millis, planner.pagingMillis(run.name(), hurts));
      if (planner.ruleSets().keySet().stream().anyMatch(run::isPending)) {
        millis = Math.max(millis, planner.pagingMillis(run.name(), true));
      }
    }
    if (millis <= run.millis()) {
      return Optional.empty();
    }
    TuningTrial trial = outcome.trial().orElseThrow();
    Scenario scenario = planner.lasting(run.name(), millis).withHistory(trial.scenario().history());
    return Optional.of(
        new TuningTrial(scenario, trial.seed(), trial.isHeldOut(), trial.fault(), trial.event()));
  }
}

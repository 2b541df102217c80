package dev.skew.alerts.advice;

import dev.skew.alerts.trial.RuleRuns;
import dev.skew.alerts.trial.Score;
import dev.skew.alerts.trial.TrialOutcome;
import dev.skew.alerts.trial.TrialOutcome.SentNotification;
import dev.skew.alerts.verdict.AlertFacts;
import dev.skew.alerts.verdict.Judge;
import dev.skew.alerts.verdict.RuleShape;
import dev.skew.alerts.verdict.Verdict;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.LintContext;
import dev.skew.observe.lint.RuleLint;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.adopt.Basis;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.world.meter.Signal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The alerts of a rule set with their verdicts, by index.
 *
 * @param runs in which only the firings count that the verdicts allow
 */
record JudgedRules(
    RuleSet ruleSet,
    List<RuleRuns> runs,
    List<AlertFacts> facts,
    List<RuleShape> shapes,
    List<Verdict> verdicts,
    Runtimes runtimes,
    Adoption adoption) {

  static JudgedRules of(RuleSet ruleSet, List<RuleRuns> all, Tuner.Setup setup) {
    Adoption adoption =
        setup.plan().isPresent() || all.get(0).setIndex() == RuleRuns.TUNED
            ? setup.adoption()
            : Adoption.asWritten(ruleSet.groups(), setup.adoption().profile());
    LintContext context = ReferenceSeries.lintContext(ruleSet.groups(), adoption.declared());
    List<AlertFacts> facts =
        all.stream()
            .map(each -> facts(each, adoption.of(each.rule()), context, setup.plan()))
            .collect(Collectors.toCollection(ArrayList::new));
    List<RuleShape> shapes = RuleShape.of(ruleSet);
    List<Verdict> verdicts =
        all.stream()
            .map(each -> Judge.of(each, facts.get(each.index()), shapes.get(each.index())))
            .collect(Collectors.toCollection(ArrayList::new));
    for (int i = 0; i < all.size() && adoption.system().isPresent(); i++) {
      Rule.Alerting rule = all.get(i).rule();
      AlertFacts wider =
          facts
              .get(i)
              .withAimed(alsoAimed(all.get(i), verdicts.get(i), setup.plan().orElseThrow()));
      Optional<Verdict> other =
          Optional.of(Judge.of(all.get(i), wider, shapes.get(i)))
              .filter(each -> each.kind() == Verdict.Kind.DETECTS);
      if (verdicts.get(i).kind() != Verdict.Kind.DETECTS && other.isPresent()) {
        verdicts.set(i, other.get());
        facts.set(i, wider);
      }
      Optional<String> missing = adoption.of(rule).missingName();
      if (missing.isPresent()) {
        verdicts.set(i, Verdict.of(Verdict.Kind.CANNOT_FIRE, missing.get()));
      }
    }
    List<RuleRuns> runs =
        all.stream().map(each -> each.with(verdicts.get(each.index()).credit())).toList();
    Runtimes runtimes = Runtimes.of(setup, adoption);
    for (int i = 0; i < all.size(); i++) {
      Verdict verdict = verdicts.get(i);
      if (QueueProducts.misleads(setup, adoption, adoption.of(all.get(i).rule()))) {
        facts.set(i, facts.get(i).withBasis(Basis.ASSUMED));
      }
      if (verdict.kind() == Verdict.Kind.NOT_REACHED
          && runtimes.leavesOpen(adoption.of(all.get(i).rule()))) {
        facts.set(i, facts.get(i).withBasis(Basis.ASSUMED));
        String reason = verdict.reason() + "; a runtime could change this";
        verdicts.set(i, verdict.as(verdict.kind(), reason));
      }
    }
    return new JudgedRules(
        ruleSet, runs, List.copyOf(facts), shapes, List.copyOf(verdicts), runtimes, adoption);
  }

  /**
   * The faults that can still earn a rule on a team's system a detection. After a miss, these are
   * the same kinds on other components. Otherwise any can, because the failure of one component
   * shows in the series of others in ways that aims do not foresee.
   */
  private static List<PlannedFault> alsoAimed(RuleRuns runs, Verdict verdict, TuningPlan plan) {
    SystemPlanner planner = plan.systemPlanner().orElseThrow();
    List<String> aimed = planner.aimedAt(runs.rule());
    Set<String> noticed =
        runs.score().detections().entrySet().stream()
            .filter(each -> each.getValue().detectedCount() > 0)
            .map(each -> planner.fault(each.getKey().label()).fault().family())
            .collect(Collectors.toSet());
    Set<String> kinds =
        aimed.stream().map(name -> planner.fault(name).kind()).collect(Collectors.toSet());
    return plan.faults()
        .filter(each -> aimed.contains(each.name()) || noticed.contains(each.family()))
        .filter(
            each ->
                verdict.kind() == Verdict.Kind.NOT_REACHED
                    || kinds.contains(planner.fault(each.name()).kind()))
        .toList();
  }

  /** Nothing is assumed or adopted for an alert that the runs did not evaluate. */
  private static AlertFacts facts(
      RuleRuns runs, AdoptedAlert alert, LintContext context, Optional<TuningPlan> plan) {
    boolean isRun = runs.isSimulated();
    boolean isOwn = plan.filter(TuningPlan::hasSystem).isPresent();
    Map<String, Signal> signals = new TreeMap<>();
    if (isRun) {
      alert
          .readings()
          .forEach(
              each ->
                  each.signal().ifPresent(signal -> signals.put(each.selector().metric(), signal)));
    }
    return new AlertFacts(
        isOwn ? "" : alert.group(),
        alert.basis(),
        isRun ? alert.names() : List.of(),
        isRun ? alert.assumed() : List.of(),
        signals,
        RuleLint.affecting(runs.rule(), context),
        plan.isPresent(),
        isOwn,
        plan.filter(each -> isRun).map(each -> each.aimedAt(runs.rule())).orElse(List.of()));
  }

  /** A tested alert of each independent group, by the name of the group. */
  Map<String, AdoptedAlert> examples() {
    Map<String, AdoptedAlert> examples = new TreeMap<>();
    runs.stream()
        .filter(RuleRuns::isSimulated)
        .forEach(
            each ->
                examples.putIfAbsent(facts.get(each.index()).group(), adoption.of(each.rule())));
    return examples;
  }

  /**
   * Whether an alert counts in a group. Those of other groups, or of none, must have been tested.
   */
  boolean countsIn(int index, AdoptedAlert example) {
    AdoptedAlert alert = adoption.of(runs.get(index).rule());
    return alert.group().equals(example.group())
        || (runs.get(index).isSimulated() && alert.watchesGroupOf(example));
  }

  /** Scores some of the alerts together. */
  Tuning.Scores scores(List<TrialOutcome> outcomes, IntPredicate includes) {
    List<RuleRuns> included = runs.stream().filter(each -> includes.test(each.index())).toList();
    return new Tuning.Scores(
        Score.of(outcomes, RuleRuns.alarmSources(included)),
        notifications(outcomes, page -> includes.test(page.rule())),
        notifications(outcomes, page -> includes.test(page.rule()) && page.isPaging()));
  }

  Score notifications(List<TrialOutcome> outcomes, Predicate<SentNotification> filter) {
    return Score.of(outcomes, List.of(new NotificationSource(runs, filter)));
  }
}

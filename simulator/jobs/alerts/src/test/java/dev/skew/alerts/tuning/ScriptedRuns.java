package dev.skew.alerts.tuning;

import dev.skew.history.threshold.HistoryStudy;
import dev.skew.judge.AlertCases;
import dev.skew.map.plan.TuningSetup;
import dev.skew.map.trial.ConditionPeriod;
import dev.skew.map.trial.Evaluators;
import dev.skew.map.trial.Experiment;
import dev.skew.map.trial.Observation;
import dev.skew.map.trial.RuleEvaluator;
import dev.skew.map.trial.RuleRuns;
import dev.skew.map.trial.ThresholdProximity;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.map.trial.TuningTrial;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.tune.Tunings;
import dev.skew.rehearse.tune.rule.Candidates;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The runs of one rule with an upper threshold and no {@code for}, without a simulation.
 *
 * @param idlePeak the value in one minute of each run without a fault
 * @param faultPeak the same in a fault
 */
record ScriptedRuns(RuleSet rules, double idlePeak, double faultPeak) {
  private static final long FROM_MILLIS = 360_000;
  private static final long UNTIL_MILLIS = 420_000;
  private static final long RUN_MILLIS = 720_000;

  JudgedRules judgedWith(HistoryStudy study) {
    TuningSetup setup = Tunings.setup(rules, AlertCases.scenario("outage.yaml"), 2);
    Experiment experiment = setup.experiments().get(0);
    RuleEvaluator evaluator = Evaluators.of(rules, true, each -> Optional.empty());
    List<TrialOutcome> outcomes =
        Stream.concat(
                experiment.trials(1, 1, false).stream(), experiment.trials(2, 2, true).stream())
            .map(trial -> outcome(trial, evaluator.candidates().get(0)))
            .toList();
    return JudgedRules.of(
        rules, RuleRuns.of(evaluator, RuleRuns.TUNED, outcomes), setup, Optional.of(study));
  }

  private TrialOutcome outcome(TuningTrial trial, Candidates rule) {
    Observation seen =
        trial.isIdle()
            ? observe(rule, idlePeak, UNTIL_MILLIS)
            : observe(rule, faultPeak, FROM_MILLIS);
    return new TrialOutcome(
        Optional.of(trial),
        RUN_MILLIS,
        true,
        trial.isIdle()
            ? List.of()
            : List.of(new TrialOutcome.FaultWindow(FROM_MILLIS, UNTIL_MILLIS)),
        List.of(new TrialOutcome.RuleSetResult(List.of(seen), List.of())),
        Optional.empty());
  }

  private static Observation observe(Candidates rule, double peak, long from) {
    long until = from + UNTIL_MILLIS - FROM_MILLIS;
    List<ConditionPeriod> excursion =
        List.of(new ConditionPeriod(Labels.EMPTY, from, until, false));
    List<List<ConditionPeriod>> episodes =
        rule.values().stream()
            .map(threshold -> peak > threshold ? excursion : List.<ConditionPeriod>of())
            .toList();
    return new Observation(
        new RuleCoverage(true, false, List.of()),
        RUN_MILLIS,
        episodes.get(rule.own()).isEmpty() ? List.of() : List.of(Firing.of(from, until, from)),
        episodes,
        List.of(),
        new ThresholdProximity(peak, 0, 0, false, false, false),
        List.of(),
        List.of(),
        Optional.empty());
  }
}

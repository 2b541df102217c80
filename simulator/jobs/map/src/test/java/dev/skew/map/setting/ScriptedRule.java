package dev.skew.map.setting;

import dev.skew.judge.AlertCases;
import dev.skew.judge.rule.RuleShape;
import dev.skew.judge.verdict.Behavior;
import dev.skew.judge.verdict.Judge;
import dev.skew.judge.verdict.Verdict;
import dev.skew.map.response.AlertFacts;
import dev.skew.map.trial.ConditionPeriod;
import dev.skew.map.trial.Evaluators;
import dev.skew.map.trial.NamedFault;
import dev.skew.map.trial.Observation;
import dev.skew.map.trial.RuleEvaluator;
import dev.skew.map.trial.RuleRuns;
import dev.skew.map.trial.Score;
import dev.skew.map.trial.ThresholdProximity;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.map.trial.TuningTrial;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.adopt.Basis;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.rule.Candidates;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.world.fault.spi.FaultClass;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs on four seeds in which a test states how far, and for how long, the value of a rule moves.
 */
final class ScriptedRule {
  static final int UNTIL_THE_END = 7_200;

  private static final long START_MILLIS = 360_000;
  private static final long RUN_MILLIS = START_MILLIS + 1000L * UNTIL_THE_END;
  private static final Scenario SCENARIO = AlertCases.etcd();

  private record Run(TuningTrial trial, double peak, int seconds) {}

  private final RuleEvaluator evaluator;
  private final List<Run> runs = new ArrayList<>();
  private Optional<TrialOutcome> history = Optional.empty();

  /** Takes the inside of a YAML flow mapping. The value is 5 while the system is idle. */
  ScriptedRule(String fields) {
    this(fields, 5);
  }

  ScriptedRule(String fields, double idleValue) {
    RuleSet rules = AlertCases.ruleSet("{alert: A, " + fields + "}");
    this.evaluator = Evaluators.of(rules, true, each -> Optional.empty());
    for (int seed = 1; seed <= 4; seed++) {
      runs.add(new Run(trial(seed, Optional.empty(), Optional.empty()), idleValue, UNTIL_THE_END));
    }
  }

  /** A routine event. If it lasts until the end, its value is still getting worse. */
  ScriptedRule deploy(double peak, int seconds) {
    return deployAfter(Duration.ZERO, peak, seconds);
  }

  /** A routine event in a run that starts with healthy history. */
  ScriptedRule deployAfter(Duration healthy, double peak, int seconds) {
    TuningTrial.Event event = new TuningTrial.Event("deploy", 1, START_MILLIS, List.of());
    TuningTrial trial =
        new TuningTrial(
            SCENARIO.withHistory(healthy), 1, false, Optional.empty(), Optional.of(event));
    runs.add(new Run(trial, peak, seconds));
    return this;
  }

  /** A fault of 20 minutes. */
  ScriptedRule fault(String name, double peak) {
    return fault(name, peak, peak);
  }

  ScriptedRule fault(String name, double peak, double heldOutPeak) {
    for (int seed = 1; seed <= 4; seed++) {
      TuningTrial trial = trial(seed, Optional.of(named(name)), Optional.empty());
      runs.add(new Run(trial, trial.isHeldOut() ? heldOutPeak : peak, 1200));
    }
    return this;
  }

  /** Adds a history in which the value peaks for ten minutes outside any incident. */
  ScriptedRule recorded(double peak) {
    TrialOutcome run = outcome(new Run(trial(1, Optional.empty(), Optional.empty()), peak, 600));
    history =
        Optional.of(
            new TrialOutcome(
                Optional.empty(), RUN_MILLIS, true, List.of(), run.results(), Optional.empty()));
    return this;
  }

  static NamedFault named(String name) {
    return new NamedFault(name, FaultClass.CRASH);
  }

  RuleEvaluator evaluator() {
    return evaluator;
  }

  RuleRuns runs() {
    return RuleRuns.of(
            evaluator,
            RuleRuns.TUNED,
            Stream.concat(runs.stream().map(this::outcome), history.stream()).toList())
        .get(0);
  }

  JudgedRule judged() {
    return judged(
        runs().score().baselineFalsePositives() > 0
            ? Behavior.FALSE_ALARMS
            : Behavior.FIRES_FOR_FAULT);
  }

  JudgedRule judged(Behavior behavior) {
    Verdict verdict = Judge.of(behavior.seen("as scripted"));
    RuleRuns credited = runs().with(verdict.credit());
    Score score = credited.score();
    AlertFacts facts =
        new AlertFacts(
            "", Basis.KNOWN, List.of(), List.of(), Map.of(), List.of(), false, false, List.of());
    return new JudgedRule(
        credited,
        facts,
        RuleShape.of(evaluator.ruleSet()).get(0),
        verdict,
        score,
        score.baselineFalsePositives() > 0);
  }

  private static TuningTrial trial(
      int seed, Optional<NamedFault> fault, Optional<TuningTrial.Event> event) {
    return new TuningTrial(SCENARIO, seed, seed > 2, fault, event);
  }

  private TrialOutcome outcome(Run run) {
    TrialOutcome.FaultWindow window =
        new TrialOutcome.FaultWindow(START_MILLIS, START_MILLIS + 1000L * run.seconds);
    return new TrialOutcome(
        Optional.of(run.trial),
        RUN_MILLIS,
        true,
        run.trial.fault().isPresent() ? List.of(window) : List.of(),
        List.of(new TrialOutcome.RuleSetResult(List.of(observe(run)), List.of())),
        Optional.empty());
  }

  private Observation observe(Run run) {
    Candidates rule = evaluator.candidates().get(0);
    boolean isUpper = rule.threshold().orElseThrow().isUpper();
    boolean isUnfinished = run.seconds == UNTIL_THE_END;
    long until = START_MILLIS + 1000L * run.seconds;
    List<ConditionPeriod> period =
        List.of(new ConditionPeriod(Labels.EMPTY, START_MILLIS, until, isUnfinished));
    List<List<ConditionPeriod>> periods =
        rule.values().stream()
            .map(limit -> isUpper ? run.peak > limit : run.peak < limit)
            .map(isTrue -> isTrue ? period : List.<ConditionPeriod>of())
            .toList();
    boolean isTrue = !periods.get(rule.own()).isEmpty();
    long fired = START_MILLIS + rule.rule().forMillis();
    return new Observation(
        new RuleCoverage(true, false, List.of()),
        RUN_MILLIS,
        isTrue && fired < until ? List.of(Firing.of(fired, until, START_MILLIS)) : List.of(),
        periods,
        List.of(),
        new ThresholdProximity(run.peak, 0, 0, isTrue && isUnfinished, false, isUnfinished),
        List.of(),
        List.of(),
        Optional.empty());
  }
}

package dev.skew.map.response;

import dev.skew.judge.AlertCases;
import dev.skew.judge.rule.RuleShape;
import dev.skew.judge.verdict.Behavior;
import dev.skew.judge.verdict.Judge;
import dev.skew.judge.verdict.Verdict;
import dev.skew.kernel.text.Problem;
import dev.skew.map.trial.Evaluators;
import dev.skew.map.trial.NamedFault;
import dev.skew.map.trial.Outcomes;
import dev.skew.map.trial.RuleEvaluator;
import dev.skew.map.trial.RuleRuns;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.map.trial.TuningTrial;
import dev.skew.observe.lint.Finding;
import dev.skew.observe.lint.Finding.Effect;
import dev.skew.observe.lint.Gap;
import dev.skew.observe.lint.LintKind;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.rehearse.adopt.AssumedBinding;
import dev.skew.rehearse.adopt.Basis;
import dev.skew.rehearse.tune.FaultUse;
import dev.skew.rehearse.tune.FaultUse.Extreme;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.meter.Signal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An alert of an automatic plan with runs that a test states. It is evaluated every 15 seconds. */
final class ScriptedAlert {
  private static final TuningTrial IDLE = Outcomes.idle();

  private final RuleEvaluator rules;
  private final List<TrialOutcome> outcomes = new ArrayList<>();
  private final List<PlannedFault> aimed = new ArrayList<>();
  private final List<Finding> findings = new ArrayList<>();
  private RuleCoverage coverage = new RuleCoverage(true, false, List.of());
  private List<AssumedBinding> assumed = List.of();
  private Map<String, Signal> signals = Map.of();
  private boolean isPlanned = true;
  private boolean isOnOwnSystem;

  private ScriptedAlert(String rule) {
    this.rules = Evaluators.of(AlertCases.ruleSet(rule), false, each -> Optional.empty());
  }

  static ScriptedAlert alert(String expression) {
    return alert(expression, "0s");
  }

  static ScriptedAlert alert(String expression, String duration) {
    return new ScriptedAlert(
        "{alert: A, expr: '%s', for: %s, labels: {team: shop}}".formatted(expression, duration));
  }

  /** A fault with a name such as {@code leak-2}. */
  static PlannedFault sized(String family, int size) {
    return planned(family, size, false, Optional.empty());
  }

  static PlannedFault hurting(String family, int size) {
    return planned(family, size, true, Optional.empty());
  }

  /** A fault that takes five minutes to build up. */
  static PlannedFault extreme(String family, Extreme extreme) {
    FaultUse use =
        new FaultUse(
            List.of(),
            Optional.empty(),
            FaultUse.Inclusion.ON_DEMAND,
            Optional.empty(),
            300_000,
            Optional.empty(),
            Set.of(extreme));
    return planned(family, 1, false, Optional.of(use));
  }

  private static PlannedFault planned(
      String family, int size, boolean hurtsUsers, Optional<FaultUse> use) {
    return new PlannedFault(
        family + "-" + size,
        "a " + family,
        family,
        true,
        Optional.empty(),
        family,
        size,
        hurtsUsers,
        use,
        Optional.empty());
  }

  ScriptedAlert inScenario() {
    isPlanned = false;
    return this;
  }

  ScriptedAlert onOwnSystem() {
    isOnOwnSystem = true;
    return this;
  }

  ScriptedAlert withAssumedBinding() {
    assumed = List.of(new AssumedBinding("x", Signal.REQUEST_DURATION, "its name", ""));
    return this;
  }

  ScriptedAlert binding(String metric, Signal signal) {
    signals = Map.of(metric, signal);
    return this;
  }

  ScriptedAlert linted(LintKind kind, Effect effect, boolean isNote) {
    findings.add(new Finding(kind, new Problem("rules.yml", 1, 1, "", "lint"), "", isNote, effect));
    return this;
  }

  /** The runs that are added afterward have no series of this metric. */
  ScriptedAlert lacking(String metric, boolean firesWithoutData) {
    List<Gap> gaps =
        ExpressionTraits.selectors(rules.candidates().get(0).rule().expression())
            .filter(each -> each.metric().equals(metric))
            .map(each -> new Gap(Gap.Cause.UNKNOWN_METRIC, each, List.of(), List.of(), "unknown"))
            .toList();
    coverage = new RuleCoverage(true, firesWithoutData, gaps);
    return this;
  }

  ScriptedAlert idle(ScriptedRun run) {
    return in(IDLE, run);
  }

  /** Runs of the aimed fault {@code leak-1}. */
  ScriptedAlert fault(ScriptedRun... runs) {
    return fault(sized("leak", 1), runs);
  }

  ScriptedAlert fault(PlannedFault fault, ScriptedRun... runs) {
    aimed.add(fault);
    return unaimedFault(fault.name(), runs);
  }

  ScriptedAlert unaimedFault(String name, ScriptedRun... runs) {
    Optional<NamedFault> fault = Optional.of(new NamedFault(name, FaultClass.CRASH));
    for (int i = 0; i < runs.length; i++) {
      in(new TuningTrial(IDLE.scenario(), i + 1L, false, fault, Optional.empty()), runs[i]);
    }
    return this;
  }

  ScriptedAlert in(TuningTrial trial, ScriptedRun run) {
    outcomes.add(run.outcome(trial, rules.candidates().get(0), coverage));
    return this;
  }

  /** The decisive observation of the runs. */
  Behavior behavior() {
    return Judge.decisive(simulated().observations()).behavior();
  }

  Verdict verdict() {
    return simulated().verdict();
  }

  String reason() {
    return verdict().reason();
  }

  RuleRuns runs() {
    return RuleRuns.of(rules, RuleRuns.TUNED, outcomes).get(0);
  }

  private SimulatedRule simulated() {
    AlertFacts facts =
        new AlertFacts(
            "",
            Basis.KNOWN,
            List.of(),
            assumed,
            signals,
            findings,
            isPlanned,
            isOnOwnSystem,
            isPlanned ? aimed : List.of());
    return new SimulatedRule(runs(), facts, RuleShape.of(rules.ruleSet()).get(0));
  }
}

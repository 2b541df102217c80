package dev.skew.map.trial;

import dev.skew.judge.AlertCases;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.tune.CatalogEntry;
import dev.skew.rehearse.tune.CatalogEvent;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.world.fault.spi.FaultClass;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Outcomes for one alert, which a test states instead of simulating them. */
public final class Outcomes {
  private static final RuleCoverage TESTABLE = new RuleCoverage(true, false, List.of());

  private Outcomes() {}

  /** An alert that fired in these periods, or else was silent. */
  public static Observation firing(Firing... alarms) {
    return observation(List.of(alarms), Optional.empty());
  }

  public static Observation failing(String error) {
    return observation(List.of(), Optional.of(error));
  }

  private static Observation observation(List<Firing> alarms, Optional<String> failure) {
    List<ConditionPeriod> episodes =
        alarms.stream()
            .map(
                each ->
                    new ConditionPeriod(
                        Labels.EMPTY, each.activeMillis(), each.untilMillis(), each.isOngoing()))
            .toList();
    return new Observation(
        TESTABLE,
        300_000,
        alarms,
        List.of(episodes),
        List.of(),
        ThresholdProximity.NONE,
        List.of(),
        List.of(),
        failure);
  }

  /** A run without a fault or an event. */
  public static TuningTrial idle() {
    return new TuningTrial(AlertCases.etcd(), 1, false, Optional.empty(), Optional.empty());
  }

  public static TuningTrial crash() {
    return new TuningTrial(
        AlertCases.etcd(),
        1,
        false,
        Optional.of(NamedFault.of(FaultClass.CRASH)),
        Optional.empty());
  }

  /** A run with a routine operation that starts after four minutes. */
  public static TuningTrial operation(String label) {
    return withEvent(label, Optional.empty());
  }

  /** The same with a harmless condition, which is described as "NAME happens". */
  public static TuningTrial condition(
      String name, Optional<Duration> duration, CatalogEvent.Blame blame) {
    PlannedFault fault =
        new PlannedFault(
            name,
            name + " happens",
            name,
            true,
            Optional.empty(),
            name,
            1,
            false,
            Optional.empty(),
            Optional.empty());
    CatalogEvent event =
        new CatalogEvent(
            "hosts",
            CatalogEvent.Scope.OWN_SYSTEMS,
            CatalogEntry.of(fault),
            1,
            duration,
            List.of(),
            blame);
    return withEvent(name, Optional.of(new AimedEvent("small", event, fault, List.of())));
  }

  private static TuningTrial withEvent(String label, Optional<AimedEvent> aimed) {
    TuningTrial.Event event = new TuningTrial.Event(label, 1, 240_000, List.of(), aimed);
    return new TuningTrial(AlertCases.etcd(), 1, false, Optional.empty(), Optional.of(event));
  }

  public static TrialOutcome of(TuningTrial trial, Observation seen) {
    return new TrialOutcome(
        Optional.of(trial),
        trial.scenario().duration().toMillis(),
        true,
        List.of(),
        List.of(new TrialOutcome.RuleSetResult(List.of(seen), List.of())),
        Optional.empty());
  }

  /** The outcomes as the runs of an alert whose expression does not matter. */
  public static RuleRuns asRuns(TrialOutcome... outcomes) {
    RuleEvaluator rules =
        Evaluators.of(
            AlertCases.ruleSet("{alert: Down, expr: up == 0}"), false, rule -> Optional.empty());
    return RuleRuns.of(rules, RuleRuns.TUNED, List.of(outcomes)).get(0);
  }
}

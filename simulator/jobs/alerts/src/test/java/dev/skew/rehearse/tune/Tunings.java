package dev.skew.rehearse.tune;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.alerts.tuning.Tuner;
import dev.skew.alerts.tuning.Tuning;
import dev.skew.alerts.tuning.Tuning.RuleTuning;
import dev.skew.map.plan.TuningSetup;
import dev.skew.map.trial.Experiment;
import dev.skew.map.trial.RoutineRates;
import dev.skew.map.trial.RunSources;
import dev.skew.map.trial.Seeds;
import dev.skew.map.trial.TuningTrial;
import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Replays;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.runs.job.RunCache;
import java.util.List;
import java.util.Optional;

/** A driver for tests of the tuning engine. */
public final class Tunings {

  private Tunings() {}

  public static TuningSetup setup(RuleSet ruleSet, Scenario scenario, int seeds) {
    return TuningSetup.of(ruleSet, List.of(Experiment.byClass(scenario)), Seeds.of(1, seeds));
  }

  public static Tuning tune(TuningSetup setup, String rates) {
    return tune(setup.rates(RoutineRates.parse(rates)));
  }

  public static Tuning tune(TuningSetup setup) {
    return finish(
        new Tuner(RunSources.of(new Simulation(), RunCache.NONE), setup, Optional.empty()));
  }

  public static Tuning tune(TuningSetup setup, Tuner.Recorded history, String rates) {
    RunSources sources = RunSources.of(new Simulation(), RunCache.NONE);
    return finish(new Tuner(sources, setup.rates(RoutineRates.parse(rates)), Optional.of(history)));
  }

  private static Tuning finish(Tuner tuner) {
    for (List<TuningTrial> batch = tuner.next(); !batch.isEmpty(); batch = tuner.next()) {
      batch.forEach(trial -> tuner.add(tuner.run(trial)));
    }
    return tuner.tuning();
  }

  public static Rule.Alerting recommended(RuleTuning rule) {
    assertThat(rule.advice()).as("%s: %s", rule.name(), rule.notes()).isPresent();
    return rule.advice().orElseThrow().variant().rule();
  }

  /** The names of the alerts that fire in a run. */
  public static List<String> fired(
      List<Rule> rules, long intervalMillis, Scenario scenario, long seed) {
    RunRequest request = RunRequest.of(scenario, seed);
    Monitoring monitoring = new Monitoring(request, List.of());
    long nanos = new Simulation().run(request, monitoring).virtualNanos();
    List<RuleGroup> groups = List.of(new RuleGroup("rules.yml", "g", intervalMillis, 0, 0, rules));
    return Replays.run(
            groups, monitoring.hindsight(), monitoring.millisAt(0), monitoring.millisAt(nanos))
        .stream()
        .filter(each -> each.to() == AlertState.FIRING)
        .map(AlertTransition::alertName)
        .toList();
  }
}

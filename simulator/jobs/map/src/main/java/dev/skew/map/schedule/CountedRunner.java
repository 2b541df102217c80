package dev.skew.map.schedule;

import dev.skew.map.trial.RuleEvaluator;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.map.trial.TrialRunner;
import dev.skew.map.trial.TuningTrial;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Runs the trials of a map, and counts every run that they take, for its progress. Thread-safe. */
final class CountedRunner {

  private final TrialRunner runner;

  /** By the label of their trials, the runs that have not been collected. Never iterated. */
  private final Map<String, Integer> runs = new ConcurrentHashMap<>();

  CountedRunner(TrialRunner runner) {
    this.runner = runner;
  }

  List<RuleEvaluator> evaluators() {
    return runner.evaluators();
  }

  TrialOutcome run(TuningTrial trial) {
    return run(trial, outcome -> Optional.empty());
  }

  /** See {@link TrialRunner#run(TuningTrial, Function)}. */
  TrialOutcome run(TuningTrial trial, Function<TrialOutcome, Optional<TuningTrial>> longer) {
    TrialOutcome outcome = runner.run(trial, longer);
    boolean wasRepeated = outcome.durationMillis() > trial.scenario().duration().toMillis();
    runs.merge(trial.label(), wasRepeated ? 2 : 1, Integer::sum);
    return outcome;
  }

  /** The runs under a label since the last call for it. */
  int collect(String label) {
    return Objects.requireNonNullElse(runs.remove(label), 0);
  }
}

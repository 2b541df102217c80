package dev.skew.map.schedule;

import dev.skew.map.coverage.FaultRun;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.map.trial.TuningTrial;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** How much a coverage map simulates. Only {@link #run} is called on several threads. */
interface MapMethod {

  /** Called once before the first run. It may simulate. */
  default void prepare() {}

  /**
   * Runs a trial, and repeats it if its outcome calls for that.
   *
   * @param idle the runs without a fault so far
   */
  TrialOutcome run(TuningTrial trial, Map<TrialOutcome.Key, TrialOutcome> idle);

  /** Whether the held-out seeds of a fault run only if they are needed. */
  boolean defersSeeds();

  /** Whether the first run of a fault leaves its outcome in doubt. */
  boolean needsMoreSeeds(FaultRun first, TrialOutcome idle);

  /** The faults whose deferred seeds the verdicts on the alerts need. */
  Set<String> neededForVerdicts(Map<String, List<FaultRun>> runs, List<TrialOutcome> outcomes);

  /** Simulates every seed of a fault from the start of its warm-up to the end of its recovery. */
  record Exhaustive(RunOrder order, CountedRunner runner) implements MapMethod {

    @Override
    public TrialOutcome run(TuningTrial trial, Map<TrialOutcome.Key, TrialOutcome> idle) {
      return runner.run(trial, outcome -> order.longer(outcome, idle));
    }

    @Override
    public boolean defersSeeds() {
      return false;
    }

    @Override
    public boolean needsMoreSeeds(FaultRun first, TrialOutcome idle) {
      return true;
    }

    @Override
    public Set<String> neededForVerdicts(
        Map<String, List<FaultRun>> runs, List<TrialOutcome> outcomes) {
      return Set.of();
    }
  }
}

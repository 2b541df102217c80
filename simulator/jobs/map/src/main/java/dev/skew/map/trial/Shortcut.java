package dev.skew.map.trial;

import static dev.skew.kernel.Checks.check;

import dev.skew.rehearse.scenario.Scenario;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Lets a run compute parts of its trial instead of simulating them. Its outcome keeps the times of
 * the whole trial.
 *
 * <pre>
 * warm-up (computed) | warm-up | fault, until it is steady | the rest (computed)
 * </pre>
 *
 * @param skippedMillis the first part of the warm-up, which history replaces
 * @param delayMillis how much later than the scenario the simulation starts. Trials with the same
 *     delay share the healthy run from which history is drawn.
 * @param end empty to simulate until the trial ends
 */
public record Shortcut(long skippedMillis, long delayMillis, Optional<EarlyEnd> end) {

  /** The most that can be skipped. A longer history would need a longer healthy run. */
  public static final Duration MAX_SKIPPED = Duration.ofMinutes(20);

  /**
   * When a run may end because it is in a steady state. Times are those of the trial.
   *
   * @param fromMillis the earliest start of the steady state
   * @param minMillis how long that state must be observed
   * @param periodMillis the period after which the scrapes and the commands of the fault repeat
   * @param jobCycleMillis the period after which the scrapes and all scheduled jobs repeat; 0
   *     without jobs
   */
  public record EarlyEnd(long fromMillis, long minMillis, long periodMillis, long jobCycleMillis) {}

  public Shortcut {
    check(
        0 <= skippedMillis && skippedMillis <= MAX_SKIPPED.toMillis(),
        "cannot skip %d ms",
        skippedMillis);
  }

  /** The part of a trial that is simulated, as a trial of its own. */
  TuningTrial applyTo(TuningTrial trial) {
    Scenario whole = trial.scenario();
    Duration shift = Duration.ofMillis(-skippedMillis);
    Duration history =
        Collections.max(List.of(whole.history().plusMillis(delayMillis), MAX_SKIPPED));
    Scenario part =
        new Scenario(
            whole.name(),
            whole.description(),
            whole.teaches(),
            whole.start().plusMillis(delayMillis),
            whole.duration().plus(shift),
            whole.topology(),
            whole.machinery(),
            whole.workloads(),
            whole.timeline().stream()
                .map(entry -> Experiment.shifted(entry, shift, entry.benign()))
                .toList(),
            whole.remedies(),
            whole.expect(),
            whole.drill(),
            whole.model(),
            whole.monitoring(),
            whole.baseline(),
            Collections.min(List.of(history, Scenario.MAX_HISTORY)),
            whole.assumptions());
    Optional<TuningTrial.Event> event =
        trial.event().map(each -> each.startingAt(each.fromMillis() - skippedMillis));
    return new TuningTrial(part, trial.seed(), trial.isHeldOut(), trial.fault(), event)
        .withVariant(trial.variant());
  }
}

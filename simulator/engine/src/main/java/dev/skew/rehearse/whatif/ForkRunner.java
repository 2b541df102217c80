package dev.skew.rehearse.whatif;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.Divergence;
import dev.skew.kernel.HistoryComparison;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.pager.Silence;
import dev.skew.rehearse.recording.ReplayComparison;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.SimulationRunner;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs both branches of a fork, in parallel if a second thread is available.
 *
 * @param rules the alert rules for both; empty for no monitoring
 * @param executor runs the baseline while the calling thread runs the fork; {@code Runnable::run}
 *     to run them in turn
 * @param routing empty for the default of the model
 */
public record ForkRunner(
    SimulationRunner runner, List<RuleGroup> rules, Executor executor, Optional<Routing> routing) {

  public ForkRunner {
    rules = List.copyOf(rules);
  }

  /** The silences that mute the notifications of each branch. */
  public record Silences(List<Silence> base, List<Silence> forked) {

    static final Silences NONE = new Silences(List.of(), List.of());
  }

  /**
   * Runs and compares both branches.
   *
   * @param progress supplies a checkpoint consumer at the start of each run
   * @throws ForkException if an invariant violation ended the run before the fork
   */
  public RunComparison compare(Fork fork, Supplier<Consumer<Checkpoint>> progress)
      throws ForkException {
    return compare(fork, Silences.NONE, progress);
  }

  /** Runs and compares both branches, with silences applied. */
  public RunComparison compare(
      Fork fork, Silences silences, Supplier<Consumer<Checkpoint>> progress) throws ForkException {
    AlertingConfig alerting = new AlertingConfig(rules, List.of(), routing);
    BranchRecorder base =
        new BranchRecorder(
            fork.base(), fork.firstChangeNanos(), alerting, silences.base(), progress);
    BranchRecorder forked =
        new BranchRecorder(
            fork.request(), fork.firstChangeNanos(), alerting, silences.forked(), progress);

    HistoryComparison comparison = new HistoryComparison();
    FutureTask<?> other = new FutureTask<>(() -> base.run(runner, comparison.first()), null);
    executor.execute(other);
    forked.run(runner, comparison.second());
    await(other);
    Optional<Divergence> divergence = comparison.result();

    long endNanos = base.branch().report().virtualNanos();
    if (endNanos < fork.atNanos()) {
      throw new ForkException(
          List.of(
              ("the baseline stopped on an invariant violation at %s, before the fork at %s;"
                      + " fork earlier")
                  .formatted(Fork.formatTime(endNanos), Fork.formatTime(fork.atNanos()))));
    }
    return new RunComparison(
        fork,
        common(base, forked, fork.firstChangeNanos()),
        divergence,
        base.branch(),
        forked.branch());
  }

  /** Runs the task on this thread if no other has started it. */
  private static void await(FutureTask<?> task) {
    task.run();
    try {
      task.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("the baseline run failed", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for the baseline run", e);
    }
  }

  /** The last common checkpoint; empty if the branches diverge within the first second. */
  private static Optional<Checkpoint> common(
      BranchRecorder base, BranchRecorder forked, long firstChangeNanos) {
    ReplayComparison past = new ReplayComparison(base.checkpoints());
    forked.checkpoints().forEach(past::onCheckpoint);
    past.difference()
        .ifPresent(
            difference ->
                check(
                    difference.replayed().atNanos() >= firstChangeNanos,
                    "the past of a fork at %d ns differs at %d ns",
                    firstChangeNanos,
                    difference.replayed().atNanos()));
    int equal = past.equalCheckpoints();
    return equal == 0 ? Optional.empty() : Optional.of(base.checkpoints().get(equal - 1));
  }
}

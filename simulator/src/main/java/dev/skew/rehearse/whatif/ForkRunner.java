package dev.skew.rehearse.whatif;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.Divergence;
import dev.skew.kernel.HistoryComparison;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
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
 * Lives through both futures of a fork, side by side where there is a second thread.
 *
 * @param rules of the alerts that watch both; none for no monitoring
 * @param second lives through one of them while the calling thread has the other; {@code
 *     Runnable::run} for one after the other
 * @param routing empty for the default of the model
 */
public record ForkRunner(
    SimulationRunner runner, List<RuleGroup> rules, Executor second, Optional<Routing> routing) {

  public ForkRunner {
    rules = List.copyOf(rules);
  }

  /** With the default routing. */
  public ForkRunner(SimulationRunner runner, List<RuleGroup> rules, Executor second) {
    this(runner, rules, second, Optional.empty());
  }

  /**
   * Lives through both and compares them.
   *
   * @param progress asked at the start of each run for who is told its checkpoints
   * @throws ForkException when the run ended before the fork, at a broken promise
   */
  public RunComparison compare(Fork fork, Supplier<Consumer<Checkpoint>> progress)
      throws ForkException {
    AlertingConfig alerting = new AlertingConfig(rules, List.of(), routing);
    Witness base = new Witness(fork.base(), fork.partsNanos(), alerting, progress);
    Witness forked = new Witness(fork.request(), fork.partsNanos(), alerting, progress);

    HistoryComparison comparison = new HistoryComparison();
    FutureTask<?> other = new FutureTask<>(() -> base.live(runner, comparison.first()), null);
    second.execute(other);
    forked.live(runner, comparison.second());
    await(other);
    Optional<Divergence> divergence = comparison.result();

    long endNanos = base.future().report().virtualNanos();
    if (endNanos < fork.atNanos()) {
      throw new ForkException(
          List.of(
              ("the baseline stopped on an invariant violation at %s, before the fork at %s;"
                      + " fork earlier")
                  .formatted(Fork.instant(endNanos), Fork.instant(fork.atNanos()))));
    }
    return new RunComparison(
        fork, common(base, forked, fork.partsNanos()), divergence, base.future(), forked.future());
  }

  /** Does a task itself that no thread was free for. */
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

  /** The last checkpoint that both have; empty when they part within the first second. */
  private static Optional<Checkpoint> common(Witness base, Witness forked, long partsNanos) {
    ReplayComparison past = new ReplayComparison(base.checkpoints());
    forked.checkpoints().forEach(past::onCheckpoint);
    past.difference()
        .ifPresent(
            difference ->
                check(
                    difference.replayed().atNanos() >= partsNanos,
                    "the past of a fork at %d ns differs at %d ns",
                    partsNanos,
                    difference.replayed().atNanos()));
    int equal = past.equalCheckpoints();
    return equal == 0 ? Optional.empty() : Optional.of(base.checkpoints().get(equal - 1));
  }
}

package dev.skew.serve.agent.author;

import com.typesafe.config.ConfigFactory;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.sandbox.BudgetedRunner;
import dev.skew.serve.sandbox.MemoryBudget;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Runs a simulation within the memory budget of a server's sandbox and a wall time, unless its call
 * is canceled.
 */
final class LimitedRunner implements SimulationRunner {
  private final MemoryBudget budget =
      MemoryBudget.of(ConfigFactory.load().getConfig("skew.limits"));
  private final LongSupplier wallNanos;
  private final Duration limit;
  private final BooleanSupplier isCanceled;

  LimitedRunner(LongSupplier wallNanos, Duration limit, BooleanSupplier isCanceled) {
    this.wallNanos = wallNanos;
    this.limit = limit;
    this.isCanceled = isCanceled;
  }

  /** Why a scenario is too large to start; empty if it fits. */
  Optional<String> rejectionReason(Scenario scenario, List<RuleGroup> rules) {
    return budget.rejectionReason(scenario, rules);
  }

  @Override
  public Report run(RunRequest request, RunListener listener) {
    long startNanos = wallNanos.getAsLong();
    return new BudgetedRunner(budget)
        .runWhile(request, listener, () -> mayContinue(startNanos))
        .orElseThrow(
            () ->
                new BadInputException(
                    "the simulation took more than %s; shorten the duration, or use fewer requests or nodes"
                        .formatted(Quantities.duration(limit))));
  }

  private boolean mayContinue(long startNanos) {
    if (isCanceled.getAsBoolean()) {
      throw new CancellationException();
    }
    return wallNanos.getAsLong() - startNanos < limit.toNanos();
  }
}

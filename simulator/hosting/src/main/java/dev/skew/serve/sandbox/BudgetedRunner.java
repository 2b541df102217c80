package dev.skew.serve.sandbox;

import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.rehearse.simulation.TimedCommand;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/** Runs the replays behind reports, recordings and forks within the server's memory budget. */
public record BudgetedRunner(MemoryBudget budget) implements SimulationRunner {

  @Override
  public Report run(RunRequest request, RunListener listener) {
    return runWhile(request, listener, () -> true).orElseThrow();
  }

  /** Replays a run up to a virtual time, without its later commands. */
  public void replayUntil(RunRequest request, long untilNanos, RunListener listener) {
    List<TimedCommand> commands =
        request.commands().stream().filter(each -> each.atNanos() <= untilNanos).toList();
    run(
        new RunRequest(request.scenario(), request.seed(), commands, OptionalLong.of(untilNanos)),
        listener);
  }

  /**
   * Runs as long as a condition holds.
   *
   * @return empty if the condition ended the run early
   * @throws SandboxException at a memory limit
   */
  public Optional<Report> runWhile(
      RunRequest request, RunListener listener, BooleanSupplier condition) {
    return runWatched(request, listener, nowNanos -> condition.getAsBoolean());
  }

  /** The same with a condition that is given the virtual time. */
  Optional<Report> runWatched(RunRequest request, RunListener listener, LongPredicate condition) {
    try (MemoryBudget.Lease lease = budget.leaseForReplay()) {
      reserve(lease, MemoryEstimate.initialBytes(request.scenario()));
      long fixedBytes = MemoryEstimate.fixedBytes(request.scenario());
      try (Run run = Run.begin(request, listener)) {
        while (!run.isFinished() && condition.test(run.nowNanos())) {
          advance(run);
          reserve(lease, fixedBytes + run.estimatedBytes());
        }
        return run.isFinished() ? Optional.of(run.report()) : Optional.empty();
      }
    }
  }

  /**
   * Does work that simulates a scenario by itself, and counts its initial size meanwhile.
   *
   * @throws SandboxException at a memory limit
   */
  public <T> T withRoomFor(Scenario scenario, Supplier<T> work) {
    try (MemoryBudget.Lease lease = budget.leaseForReplay()) {
      reserve(lease, MemoryEstimate.initialBytes(scenario));
      return work.get();
    }
  }

  private static void advance(Run run) {
    long startNanos = System.nanoTime();
    while (!run.isFinished()
        && System.nanoTime() - startNanos < MemoryBudget.CHECK_INTERVAL_NANOS) {
      run.advanceTo(run.nowNanos() + MemoryBudget.MAX_STEP_NANOS);
    }
  }

  private static void reserve(MemoryBudget.Lease lease, long bytes) {
    Optional<SandboxException> limit = lease.resize(bytes, true);
    if (limit.isPresent()) {
      throw limit.get();
    }
  }
}

package dev.skew.serve.sandbox;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import java.util.function.Supplier;

/**
 * Runs the simulations of one job side by side while the memory budget has room for them, and
 * otherwise one at a time. A full server therefore slows a job down, but does not fail it.
 */
public record ParallelRunner(SimulationRunner simulation, MemoryBudget budget)
    implements SimulationRunner {

  @Override
  public Report run(RunRequest request, RunListener listener) {
    return withRoomFor(request.scenario(), () -> simulation.run(request, listener));
  }

  /** Applies the same rule to work that simulates a scenario by itself. */
  public <T> T withRoomFor(Scenario scenario, Supplier<T> work) {
    try (MemoryBudget.Lease lease = budget.leaseForReplay()) {
      boolean hasRoom = lease.resize(MemoryEstimate.initialBytes(scenario), true).isEmpty();
      if (hasRoom) {
        return work.get();
      }
    }
    synchronized (this) {
      return work.get();
    }
  }
}

package dev.skew.runs.job;

import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.Listeners;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.parallel.Workers;
import java.time.Instant;
import java.util.List;

/**
 * What the caller of a job supplies besides the request.
 *
 * @param memory bounds recorded history
 * @param now the wall time to which relative times, such as {@code 7d}, refer
 */
public record JobContext(
    SimulationRunner runner,
    Workers workers,
    MemoryLimit memory,
    Instant now,
    JobObserver observer) {

  /** The runner, which checks for a cancellation after each simulated second. */
  public SimulationRunner cancelableRunner() {
    RunListener check =
        new RunListener() {
          @Override
          public void onCheckpoint(Checkpoint checkpoint) {
            observer.stopIfCanceled();
          }
        };
    return (request, listener) -> runner.run(request, new Listeners(List.of(listener, check)));
  }
}

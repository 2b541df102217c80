package dev.skew.map.trial;

import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.job.RunCache;
import java.util.function.BooleanSupplier;

/**
 * Where a tuning gets its runs: from the cache, or else from another process, or else by
 * simulation.
 *
 * @param mustStop once it is true, work on runs ends with a {@link StoppedException}
 */
public record RunSources(
    RunCache cache, RemoteRuns remote, SimulationRunner runner, BooleanSupplier mustStop) {

  /** A run was abandoned because its tuning must stop. */
  public static final class StoppedException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  public static RunSources of(SimulationRunner runner, RunCache cache) {
    return new RunSources(cache, RemoteRuns.NONE, runner, () -> false);
  }

  void stopIfRequired() {
    if (mustStop.getAsBoolean()) {
      throw new StoppedException();
    }
  }

  /** The runner, with a check after each simulated second. */
  public SimulationRunner stoppableRunner() {
    return runner.checking(this::stopIfRequired);
  }
}

package dev.skew.serve.cli.console;

import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.result.FinishedRun;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The dependencies of the commands.
 *
 * @param version of this program
 * @param program how it was started, for commands that the user may copy
 * @param wallNanos the wall clock, only for measuring elapsed time
 * @param directory the working directory, in which commands look for a project
 * @param cacheDirectory where tunings keep their runs by default
 */
public record Services(
    SimulationRunner runner,
    String version,
    String program,
    LongSupplier wallNanos,
    Path directory,
    Optional<Path> cacheDirectory,
    Interrupts interrupts) {

  /** Runs a simulation and measures its wall time. */
  public FinishedRun run(RunRequest request, RunListener listener) {
    long startNanos = wallNanos.getAsLong();
    return new FinishedRun(runner.run(request, listener), wallNanos.getAsLong() - startNanos);
  }
}

package dev.skew.rehearse.run;

import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;

/** Runs a request to its end. {@code Simulation} delegates to it. */
public final class Engine implements SimulationRunner {

  @Override
  public Report run(RunRequest request, RunListener listener) {
    try (Run run = Run.begin(request, listener)) {
      run.advanceTo(run.endNanos());
      return run.report();
    }
  }
}

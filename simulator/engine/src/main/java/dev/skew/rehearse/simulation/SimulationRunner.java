package dev.skew.rehearse.simulation;

import java.util.List;

/** Runs a scenario on the calling thread. Concurrent calls are independent. */
@FunctionalInterface
public interface SimulationRunner {

  Report run(RunRequest request, RunListener listener);

  /** This runner with a check after each simulated second, which ends the run by throwing. */
  default SimulationRunner checking(Runnable check) {
    RunListener checker =
        new RunListener() {
          @Override
          public void onCheckpoint(Checkpoint checkpoint) {
            check.run();
          }
        };
    return (request, listener) -> run(request, new Listeners(List.of(listener, checker)));
  }
}

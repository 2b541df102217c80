package dev.skew.rehearse.simulation;

/** Runs a scenario on the calling thread. Concurrent calls are independent. */
@FunctionalInterface
public interface SimulationRunner {

  Report run(RunRequest request, RunListener listener);
}

package dev.skew.rehearse.simulation;

import java.util.ServiceLoader;

/** Builds a scenario's cluster and runs it. */
public final class Simulation implements SimulationRunner {

  /** The engine depends on the types of this package, so it is a service instead of an import. */
  private static final SimulationRunner ENGINE =
      ServiceLoader.load(SimulationRunner.class, Simulation.class.getClassLoader())
          .findFirst()
          .orElseThrow();

  @Override
  public Report run(RunRequest request, RunListener listener) {
    return ENGINE.run(request, listener);
  }
}

package dev.skew.incidents.analysis;

import dev.skew.rehearse.simulation.SimulationRunner;
import java.util.function.Function;

/**
 * Simulations whose input has been validated, and that have not run yet.
 *
 * @param runs the most that it takes, for progress reports
 */
public record Work<T>(int runs, Function<SimulationRunner, T> compute) {

  /** Work that simulates nothing. */
  public static <T> Work<T> done(T result) {
    return new Work<>(0, runner -> result);
  }

  public T run(SimulationRunner runner) {
    return compute.apply(runner);
  }

  public <R> Work<R> map(Function<T, R> next) {
    return new Work<>(runs, compute.andThen(next));
  }
}

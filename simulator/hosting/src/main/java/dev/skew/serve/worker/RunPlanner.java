package dev.skew.serve.worker;

import dev.skew.map.trial.RemoteRuns;
import java.util.function.BooleanSupplier;

/** Prepares a server to execute the orders of a tuning. */
public interface RunPlanner {
  /**
   * Plans the runs, or throws an exception that says why this server cannot take part. May block.
   *
   * @param isOver becomes true once no answer is needed any more
   */
  RemoteRuns plan(String job, BooleanSupplier isOver);
}

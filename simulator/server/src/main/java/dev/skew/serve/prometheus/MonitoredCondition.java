package dev.skew.serve.prometheus;

import dev.skew.observe.promql.PromqlException;

/** A condition on the monitoring of a run, which is evaluated at the run's current time. */
public interface MonitoredCondition {

  /**
   * Evaluates it.
   *
   * @throws PromqlException if the evaluation fails
   */
  boolean holds(long nowNanos);

  /** Why it does not hold, for people; can be empty. */
  String explain(long nowNanos);

  /** Why it may hold only by mistake; empty if there is no such reason. */
  default String doubt() {
    return "";
  }
}

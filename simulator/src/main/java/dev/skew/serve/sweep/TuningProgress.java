package dev.skew.serve.sweep;

import dev.skew.observe.alert.RuleSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How far a tuning is.
 *
 * @param problem why it ended without a result; null while there is none
 * @param outcome null until all runs are done
 */
record TuningProgress(
    String id,
    TuningOrder order,
    int runs,
    int runsDone,
    boolean isOver,
    @Nullable String problem,
    @Nullable Outcome outcome) {

  /** The progress in proportion to the number of seeds. */
  long seedsDone() {
    return outcome == null ? order.seeds() * runsDone / Math.max(1, runs) : order.seeds();
  }

  /**
   * The result.
   *
   * @param report as {@code skew tune --format json} has it
   * @param better the rule files with the recommendations; empty if none could be applied
   */
  record Outcome(String report, List<RuleSource> better, List<Reproduction> reproductions) {}
}

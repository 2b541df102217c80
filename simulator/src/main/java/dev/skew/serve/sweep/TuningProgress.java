package dev.skew.serve.sweep;

import org.jspecify.annotations.Nullable;

/**
 * How far a tuning is.
 *
 * @param order as it was given, as JSON
 * @param seeds how many there are, each of which is lived through twice
 * @param isOver whether nothing more will be done
 * @param problem why it ended without a result; null while there is none
 * @param outcome null until all seeds are done
 */
record TuningProgress(
    String id,
    int model,
    String order,
    String scenario,
    long seeds,
    long done,
    boolean isOver,
    @Nullable String problem,
    @Nullable Outcome outcome) {

  /**
   * What came of it.
   *
   * @param report as {@code skew tune --format json} has it
   * @param better the rules with all that is recommended; null where there is nothing, or where the
   *     form of the file leaves no room for it
   */
  public record Outcome(String report, @Nullable String better) {}
}

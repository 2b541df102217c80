package dev.skew.history.threshold;

import dev.skew.judge.rule.ValueUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A rule's recorded values, and the result of every threshold and {@code for} that was tried on
 * them. A page can therefore show another setting at once, without evaluating anything.
 *
 * <p>This is the schema {@code ThresholdChart} of the HTTP API, which fixes the names of the
 * components and their layout in columns. Time is divided into buckets of equal length. The
 * settings form a grid of thresholds by {@code for} durations, in which {@link Position} names a
 * cell. Many cells have the same outcome, so each distinct outcome is stored once.
 *
 * @param title what the values are, such as the measured expression
 * @param upper whether the rule fires above its threshold
 * @param fromMillis the start of the first bucket
 * @param laterFromMillis the start of the period that was held back to check the recommendation;
 *     null if there is none
 * @param series the number of series behind {@code low} and {@code high}
 * @param low the lowest value in each bucket; null for a bucket without values
 * @param high the highest value in each bucket; null for a bucket without values
 * @param thresholds the rows of the grid, from the most to the least sensitive
 * @param expressions the rule's expression for each row
 * @param forSeconds the columns of the grid, in ascending order
 * @param current the cell of the unchanged rule; null if the rule compares other values
 * @param recommended the cell of the recommendation; null if there is none on these values
 * @param outcomes the distinct outcomes
 * @param outcomeOf the grid, whose cells are indexes of {@code outcomes}
 */
public record ThresholdChart(
    String title,
    ValueUnit unit,
    boolean upper,
    long fromMillis,
    long bucketMillis,
    @Nullable Long laterFromMillis,
    int series,
    List<@Nullable Float> low,
    List<@Nullable Float> high,
    List<Shade> incidents,
    List<Double> thresholds,
    List<String> expressions,
    List<Double> forSeconds,
    @Nullable Position current,
    @Nullable Position recommended,
    List<Outcome> outcomes,
    List<List<Integer>> outcomeOf) {

  public Outcome outcomeAt(Position cell) {
    return outcomes.get(outcomeOf.get(cell.threshold()).get(cell.duration()));
  }

  /** The period of an incident that concerns the rule. Its title may be empty. */
  public record Shade(long fromMillis, long toMillis, String title) {}

  /** A cell of the grid, as the indexes of its row and its column. */
  public record Position(int threshold, int duration) {}

  /**
   * The result of a setting over the whole history.
   *
   * @param caught the incidents that it detects, as indexes of {@code incidents}
   * @param medianSeconds the median time to detect an incident; null if it detects none
   * @param pageBuckets the buckets with a false page, or an even sample of them if there are many
   * @param estimated whether this is a fast approximation, not a result of the rule engine and the
   *     pager
   */
  public record Outcome(
      List<Integer> caught,
      @Nullable Double medianSeconds,
      int falsePages,
      double falsePagesPerWeek,
      List<Integer> pageBuckets,
      boolean estimated) {}
}

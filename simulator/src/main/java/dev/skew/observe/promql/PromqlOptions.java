package dev.skew.observe.promql;

import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * How an engine answers.
 *
 * @param delaysNames whether metric names are dropped at the end of a query instead of by each
 *     operation; a feature flag of Prometheus 3
 * @param lookbackMillis how old a sample may be that an instant selector takes
 * @param subqueryStepMillis between the evaluations of a subquery that names no step
 * @param limits what a query may not exceed
 */
public record PromqlOptions(
    Mode mode, boolean delaysNames, long lookbackMillis, long subqueryStepMillis, Limits limits) {

  /**
   * Bounds of a query.
   *
   * @param points between the start and the end of a range query
   * @param samples read and computed
   * @param isTimeUp asked now and then; ends the query
   * @param onSamples is told of samples as they are read or computed
   */
  public record Limits(int points, long samples, BooleanSupplier isTimeUp, LongConsumer onSamples) {

    /** Those of Prometheus. */
    public static final Limits DEFAULT = new Limits(11_000, 50_000_000);

    public Limits(int points, long samples, BooleanSupplier isTimeUp) {
      this(points, samples, isTimeUp, count -> {});
    }

    /** Without haste. */
    public Limits(int points, long samples) {
      this(points, samples, () -> false);
    }
  }

  /** As Prometheus has them without any flag. */
  public static PromqlOptions of(Mode mode) {
    return new PromqlOptions(mode, false, 300_000, 60_000, Limits.DEFAULT);
  }

  public PromqlOptions withDelayedNames() {
    return new PromqlOptions(mode, true, lookbackMillis, subqueryStepMillis, limits);
  }

  public PromqlOptions withLimits(Limits other) {
    return new PromqlOptions(mode, delaysNames, lookbackMillis, subqueryStepMillis, other);
  }

  public PromqlOptions withSubqueryStep(long millis) {
    return new PromqlOptions(mode, delaysNames, lookbackMillis, millis, limits);
  }
}

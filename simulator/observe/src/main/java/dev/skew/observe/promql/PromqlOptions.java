package dev.skew.observe.promql;

import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * The options of a PromQL engine.
 *
 * @param delaysNames whether metric names are dropped at the end of a query instead of by each
 *     operation; a feature flag of Prometheus 3
 * @param lookbackMillis the maximum age of a sample for an instant selector
 * @param subqueryStepMillis the default step of subqueries
 * @param limits the limits per query
 */
public record PromqlOptions(
    Mode mode, boolean delaysNames, long lookbackMillis, long subqueryStepMillis, Limits limits) {

  /**
   * The limits of a query.
   *
   * @param points the maximum steps of a range query
   * @param samples the maximum samples read and computed
   * @param isTimeUp polled periodically; aborts the query if true
   * @param onSamples receives counts of samples as they are read or computed
   */
  public record Limits(int points, long samples, BooleanSupplier isTimeUp, LongConsumer onSamples) {

    /** The Prometheus defaults. */
    public static final Limits DEFAULT = new Limits(11_000, 50_000_000);

    public Limits(int points, long samples, BooleanSupplier isTimeUp) {
      this(points, samples, isTimeUp, count -> {});
    }

    /** Limits without a timeout. */
    public Limits(int points, long samples) {
      this(points, samples, () -> false);
    }
  }

  /** Returns the Prometheus defaults. */
  public static PromqlOptions of(Mode mode) {
    return new PromqlOptions(mode, /* delaysNames= */ false, 300_000, 60_000, Limits.DEFAULT);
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

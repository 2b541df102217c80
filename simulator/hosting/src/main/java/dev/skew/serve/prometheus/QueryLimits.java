package dev.skew.serve.prometheus;

import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import java.time.Duration;
import java.util.function.LongConsumer;

/**
 * The limits of a query.
 *
 * @param points per series of a range query
 * @param samples read and computed
 * @param timeout in wall time; a request may lower it
 * @param onSamples receives the number of samples as they are read or computed
 */
public record QueryLimits(int points, long samples, Duration timeout, LongConsumer onSamples) {

  /** The defaults of Prometheus. */
  public static final QueryLimits DEFAULT =
      new QueryLimits(
          PromqlOptions.Limits.DEFAULT.points(),
          PromqlOptions.Limits.DEFAULT.samples(),
          Duration.ofMinutes(2));

  public QueryLimits(int points, long samples, Duration timeout) {
    this(points, samples, timeout, count -> {});
  }

  /** An engine within these limits, whose evaluations time out after this wall time from now. */
  PromqlEngine engine(PromqlOptions options, long timeoutMillis) {
    long timeoutNanos = timeoutMillis * 1_000_000;
    long startNanos = System.nanoTime();
    return new PromqlEngine(
        options.withLimits(
            new PromqlOptions.Limits(
                points, samples, () -> System.nanoTime() - startNanos >= timeoutNanos, onSamples)));
  }
}

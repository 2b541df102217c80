package dev.skew.serve.prometheus;

import dev.skew.observe.promql.PromqlOptions;
import java.time.Duration;
import java.util.function.LongConsumer;

/**
 * What no query may exceed.
 *
 * @param points between the start and the end of a range query
 * @param samples read and computed
 * @param timeout of the machine's time; a request may ask for less
 * @param onSamples is told of samples as they are read or computed
 */
public record QueryLimits(int points, long samples, Duration timeout, LongConsumer onSamples) {

  /** Those of Prometheus. */
  public static final QueryLimits DEFAULT =
      new QueryLimits(
          PromqlOptions.Limits.DEFAULT.points(),
          PromqlOptions.Limits.DEFAULT.samples(),
          Duration.ofMinutes(2));

  public QueryLimits(int points, long samples, Duration timeout) {
    this(points, samples, timeout, count -> {});
  }
}

package dev.skew.judge.rule;

import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.promql.ShardedQuery;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.stream.Stream;

/**
 * Evaluates a part of a rule at that rule's evaluation times. A range query fails as a whole if one
 * step fails or the range exceeds a limit, although the rule had a value at the other steps. Only
 * the steps that fail on their own are left out here; the rule fails at these too, and reports that
 * itself.
 */
public record StepwiseQuery(
    PromqlEngine engine, SeriesSource source, Expr expression, long stepMillis) {

  /** The values between two inclusive times. One series can come in several parts. */
  public Stream<Samples> between(long fromMillis, long toMillis) {
    return seriesBetween(fromMillis, toMillis).map(PromqlResult.Points::samples);
  }

  /** The values between two inclusive times, with the labels of each part. */
  public Stream<PromqlResult.Points> seriesBetween(long fromMillis, long toMillis) {
    try {
      return new ShardedQuery(engine, source, expression, stepMillis)
          .between(fromMillis, toMillis).stream();
    } catch (PromqlException e) {
      long steps = (toMillis - fromMillis) / stepMillis;
      if (steps < 1) {
        return Stream.empty();
      }
      long middle = fromMillis + steps / 2 * stepMillis;
      return Stream.concat(
          seriesBetween(fromMillis, middle), seriesBetween(middle + stepMillis, toMillis));
    }
  }
}

package dev.skew.rehearse.monitor;

import dev.skew.kernel.SimTime;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.promql.AggregateOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.rehearse.scenario.Expectation;
import dev.skew.rehearse.scenario.Expectation.Condition;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps an expectation on a query from being met because the series of a failed target are gone, as
 * with {@code mysql_up} of a machine that has lost power.
 */
record VanishedSeries(Monitoring monitoring, long fromNanos, long toNanos) {

  Optional<Caveat> caveat(Expr query, Condition condition, Expectation.Edge edge) {
    if (edge == Expectation.Edge.ANY || !needsEverySeries(query, condition)) {
      return Optional.empty();
    }
    return ExprTrees.walk(query, Expr.VectorSelector.class)
        .filter(selector -> !selector.metric().isEmpty() && !selector.metric().equals("up"))
        .flatMap(selector -> suppliersAmong(failedTargets(selector, edge), selector))
        .findFirst()
        .map(
            instance ->
                Caveat.inconclusive(
                    "the query lacked the series of %s, whose scrapes failed".formatted(instance),
                    "select the other instances, or count the series with sum"));
  }

  /**
   * A query for the targets whose failure matters. A window that starts after a failure is about
   * the remaining targets, unless the metric says whether a server is up, as {@code mysql_up} does.
   */
  private String failedTargets(Expr.VectorSelector selector, Expectation.Edge edge) {
    long windowMillis = lengthMillis(fromNanos);
    String failed =
        edge == Expectation.Edge.ALWAYS
            ? "min_over_time(up[%dms]) == 0".formatted(windowMillis)
            : "up == 0";
    return selector.metric().endsWith("_up")
        ? failed
        : "%s unless up offset %dms == 0".formatted(failed, windowMillis);
  }

  /** A sum or a count shows that a series is missing, and so does the lower limit of a maximum. */
  private static boolean needsEverySeries(Expr query, Condition condition) {
    return ExprTrees.walk(query, Expr.Aggregate.class)
        .noneMatch(each -> toleratesGaps(each.operator(), condition));
  }

  private static boolean toleratesGaps(AggregateOperator operator, Condition condition) {
    return switch (operator) {
      case SUM, COUNT -> true;
      case MAX -> condition.holds(Double.POSITIVE_INFINITY);
      case MIN -> condition.holds(Double.NEGATIVE_INFINITY);
      default -> false;
    };
  }

  /** The targets that a query on {@code up} selects, and that have supplied a selector. */
  private Stream<String> suppliersAmong(String targets, Expr.VectorSelector selector) {
    Expr unshifted =
        new Expr.VectorSelector(
            selector.metric(), selector.matchers(), Expr.Shift.NONE, selector.span());
    String query =
        "(%s) and on (job, instance) last_over_time(%s[%dms])"
            .formatted(targets, PromqlEngine.format(unshifted), lengthMillis(0));
    PromqlEngine engine = monitoring.engine();
    PromqlResult result =
        engine.instant(engine.parse(query), monitoring.series(), monitoring.millisAt(toNanos));
    return ((PromqlResult.Vector) result)
        .samples().stream().map(sample -> sample.labels().get("instance"));
  }

  private long lengthMillis(long sinceNanos) {
    return Math.max(1, (toNanos - sinceNanos) / SimTime.MILLISECOND);
  }
}

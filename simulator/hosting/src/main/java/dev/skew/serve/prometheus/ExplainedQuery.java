package dev.skew.serve.prometheus;

import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.rehearse.monitor.Monitoring;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The result of a query of a run, with the annotations that the HTTP API gives it.
 *
 * @param infos why the result is empty, and the findings of lint
 */
public record ExplainedQuery(PromqlResult result, List<String> infos) {
  private static final long TIMEOUT_MILLIS = 30_000;

  /** Throws a {@link PromqlException} if the query is invalid or exceeds a limit. */
  public static ExplainedQuery instant(Monitoring monitoring, String text, long atMillis) {
    PromqlEngine engine = engine(monitoring);
    return of(monitoring, text, part -> engine.instant(part, monitoring.series(), atMillis));
  }

  /** Evaluates and explains a range query. */
  public static ExplainedQuery range(
      Monitoring monitoring, String text, long startMillis, long endMillis, long stepMillis) {
    PromqlEngine engine = engine(monitoring);
    return of(
        monitoring,
        text,
        part -> engine.range(part, monitoring.series(), startMillis, endMillis, stepMillis));
  }

  /** Which selector that a valid query needs has never matched a series, if any, and why. */
  public static Optional<String> missingSeries(Monitoring monitoring, String text) {
    return new MissingSeries(monitoring.series())
        .explain(monitoring.engine().parse(text))
        .map(EmptyResultCause::message);
  }

  private static PromqlEngine engine(Monitoring monitoring) {
    return QueryLimits.DEFAULT.engine(monitoring.profile().promqlOptions(), TIMEOUT_MILLIS);
  }

  private static ExplainedQuery of(
      Monitoring monitoring, String text, Function<Expr, PromqlResult> evaluator) {
    Expr expression = monitoring.engine().parse(text);
    PromqlResult result = evaluator.apply(expression);
    return new ExplainedQuery(
        result, QueryAnnotations.of(monitoring).infos(expression, text, result, evaluator));
  }
}

package dev.skew.serve.prometheus;

import dev.skew.observe.exposition.QueryJson;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.PromqlParseException;
import dev.skew.observe.promql.PromqlRange;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.promql.PromqlResult.Matrix;
import dev.skew.observe.promql.PromqlResult.Vector;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/** The endpoints that take a PromQL expression. */
record QueryEndpoints(
    SeriesSource series,
    ClockMap clock,
    LongSupplier nowMillis,
    QueryLimits limits,
    QueryAnnotations annotations,
    PromqlOptions options) {

  ApiResult query(ApiParameters parameters) {
    long requestedMillis =
        parameters.time("time").orElseGet(() -> clock.toWall(nowMillis.getAsLong()));
    PromqlEngine engine = engine(parameters);
    Expr expression = expression(parameters);
    long atMillis = clock.toQueryTime(requestedMillis, nowMillis.getAsLong());
    // Only the samples of a range selector have their own timestamps.
    LongUnaryOperator toResponseTime =
        millis -> millis == atMillis ? requestedMillis : clock.toWall(millis);
    return result(
        expression, part -> engine.instant(part, series, atMillis), parameters, toResponseTime);
  }

  ApiResult queryRange(ApiParameters parameters) {
    PromqlRange range =
        new PromqlRange(
            parameters.requiredTime("start"),
            parameters.requiredTime("end"),
            parameters.durationMillis("step"),
            millis -> clock.toQueryTime(millis, nowMillis.getAsLong()));
    PromqlEngine engine = engine(parameters);
    return result(
        expression(parameters),
        part -> engine.range(part, series, range),
        parameters,
        LongUnaryOperator.identity());
  }

  /**
   * Evaluates an expression and adds annotations.
   *
   * @param evaluator evaluates an expression at the requested time or range
   */
  private ApiResult result(
      Expr expression,
      Function<Expr, PromqlResult> evaluator,
      ApiParameters parameters,
      LongUnaryOperator toResponseTime) {
    PromqlResult result = evaluator.apply(expression);
    int limit = parameters.limit("limit");
    PromqlResult limited = result;
    List<String> warnings = List.of();
    if (result instanceof Vector vector) {
      LimitedList<PromqlResult.Sample> samples = LimitedList.of(vector.samples(), limit);
      limited = new Vector(samples.items());
      warnings = samples.warnings();
    } else if (result instanceof Matrix matrix) {
      LimitedList<PromqlResult.Points> points = LimitedList.of(matrix.series(), limit);
      limited = new Matrix(points.items());
      warnings = points.warnings();
    }

    return new ApiResult(
        QueryJson.of(limited, toResponseTime),
        warnings,
        annotations.infos(expression, parameters.text("query"), result, evaluator));
  }

  /** Creates an engine that enforces the request's timeout. */
  private PromqlEngine engine(ApiParameters parameters) {
    long timeoutMillis = limits.timeout().toMillis();
    if (!parameters.text("timeout").isEmpty()) {
      timeoutMillis = Math.min(timeoutMillis, parameters.durationMillis("timeout"));
    }
    return limits.engine(options, timeoutMillis);
  }

  /**
   * Always empty, because no exporter has exemplars. Prometheus 2.42 responds with 204 to an
   * expression without a selector, which its clients cannot read.
   */
  ApiResult exemplars(ApiParameters parameters) {
    parameters.time("start");
    parameters.time("end");
    expression(parameters);
    return new ApiResult(List.of(), List.of(), List.of());
  }

  ApiResult format(ApiParameters parameters) {
    return new ApiResult(PromqlEngine.format(expression(parameters)), List.of(), List.of());
  }

  private Expr expression(ApiParameters parameters) {
    try {
      return new PromqlEngine(options).parse(parameters.text("query"));
    } catch (PromqlParseException e) {
      throw ApiException.ofParameter("query", String.valueOf(e.getMessage()));
    }
  }
}

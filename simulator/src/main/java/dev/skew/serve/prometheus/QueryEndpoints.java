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

/** What takes an expression. */
final class QueryEndpoints {

  private final SeriesSource series;
  private final ClockMap clock;
  private final LongSupplier nowMillis;
  private final QueryLimits limits;
  private final Remarks remarks;
  private final PromqlEngine reader;
  private final PromqlOptions options;

  QueryEndpoints(
      SeriesSource series,
      ClockMap clock,
      LongSupplier nowMillis,
      QueryLimits limits,
      Remarks remarks,
      PromqlOptions options) {
    this.options = options;
    this.reader = new PromqlEngine(options);
    this.series = series;
    this.clock = clock;
    this.nowMillis = nowMillis;
    this.limits = limits;
    this.remarks = remarks;
  }

  ApiResult query(Parameters parameters) {
    long askedMillis = parameters.time("time").orElseGet(() -> clock.toWall(nowMillis.getAsLong()));
    PromqlEngine engine = engine(parameters);
    Expr expression = expression(parameters);
    long atMillis = clock.toQueryTime(askedMillis, nowMillis.getAsLong());
    // Only samples of a range selector have times of their own.
    LongUnaryOperator shown = millis -> millis == atMillis ? askedMillis : clock.toWall(millis);
    return result(expression, part -> engine.instant(part, series, atMillis), parameters, shown);
  }

  ApiResult queryRange(Parameters parameters) {
    PromqlRange range =
        new PromqlRange(
            parameters.requiredTime("start"),
            parameters.requiredTime("end"),
            parameters.span("step"),
            millis -> clock.toQueryTime(millis, nowMillis.getAsLong()));
    PromqlEngine engine = engine(parameters);
    return result(
        expression(parameters),
        part -> engine.range(part, series, range),
        parameters,
        LongUnaryOperator.identity());
  }

  /**
   * Answers, and says what there is to say of the question.
   *
   * @param answers what an expression yields at the time that is asked for
   */
  private ApiResult result(
      Expr expression,
      Function<Expr, PromqlResult> answers,
      Parameters parameters,
      LongUnaryOperator shown) {
    PromqlResult result = answers.apply(expression);
    int limit = parameters.limit("limit");
    PromqlResult left = result;
    List<String> warnings = List.of();
    if (result instanceof Vector vector) {
      Limited<PromqlResult.Sample> samples = Limited.of(vector.samples(), limit);
      left = new Vector(samples.items());
      warnings = samples.warnings();
    } else if (result instanceof Matrix matrix) {
      Limited<PromqlResult.Points> points = Limited.of(matrix.series(), limit);
      left = new Matrix(points.items());
      warnings = points.warnings();
    }
    PromqlResult written = left;
    return new ApiResult(
        json -> QueryJson.write(written, shown, json),
        warnings,
        remarks.on(expression, parameters.text("query"), result, answers));
  }

  /** One that gives up when the time of this request is over. */
  private PromqlEngine engine(Parameters parameters) {
    long timeoutMillis = limits.timeout().toMillis();
    if (!parameters.text("timeout").isEmpty()) {
      timeoutMillis = Math.min(timeoutMillis, parameters.span("timeout"));
    }
    long timeoutNanos = timeoutMillis * 1_000_000;
    long begun = System.nanoTime();
    return new PromqlEngine(
        options.withLimits(
            new PromqlOptions.Limits(
                limits.points(),
                limits.samples(),
                () -> System.nanoTime() - begun >= timeoutNanos,
                limits.onSamples())));
  }

  /**
   * None of the exporters has any. Without a selector in the expression, 2.42 answers 204 and no
   * JSON, which its clients cannot read.
   */
  ApiResult exemplars(Parameters parameters) {
    parameters.time("start");
    parameters.time("end");
    expression(parameters);
    return ApiResult.ofStrings(Limited.of(List.of(), 0));
  }

  ApiResult format(Parameters parameters) {
    String formatted = PromqlEngine.format(expression(parameters));
    return ApiResult.of(json -> json.writeString(formatted));
  }

  private Expr expression(Parameters parameters) {
    try {
      return reader.parse(parameters.text("query"));
    } catch (PromqlParseException e) {
      throw ApiException.ofParameter("query", String.valueOf(e.getMessage()));
    }
  }
}

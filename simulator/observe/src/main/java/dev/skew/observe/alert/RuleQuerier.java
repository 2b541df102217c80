package dev.skew.observe.alert;

import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.promql.PromqlResult.Sample;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.observe.template.TemplateQuery;
import dev.skew.observe.template.TemplateSample;
import java.util.List;

/** Runs instant queries that return a vector, converting a scalar to one. */
record RuleQuerier(PromqlEngine engine, SeriesSource source) {

  /**
   * Evaluates a rule's expression.
   *
   * @throws dev.skew.observe.promql.PromqlException if the query fails
   */
  List<Sample> at(Expr expression, long atMillis) {
    PromqlResult result = engine.instant(expression, source, atMillis);
    if (result instanceof PromqlResult.Vector vector) {
      return vector.samples();
    }
    if (result instanceof PromqlResult.Scalar scalar) {
      return List.of(new Sample(Labels.EMPTY, atMillis, scalar.value()));
    }
    throw new RuleException("rule result is not a vector or scalar");
  }

  /** Returns the {@code query} function for templates at the given time. */
  TemplateQuery forTemplates(long atMillis) {
    return text ->
        at(engine.parse(text), atMillis).stream()
            .map(each -> new TemplateSample(each.labels(), each.value()))
            .toList();
  }
}

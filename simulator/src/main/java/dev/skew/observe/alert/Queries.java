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

/** Queries whose answer is a vector, or a number that becomes one. */
record Queries(PromqlEngine engine, SeriesSource source) {

  /**
   * The samples of a rule's expression.
   *
   * @throws dev.skew.observe.promql.PromqlException where there is no answer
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

  /** Answers templates at one instant. */
  TemplateQuery forTemplates(long atMillis) {
    return text ->
        at(engine.parse(text), atMillis).stream()
            .map(each -> new TemplateSample(each.labels(), each.value()))
            .toList();
  }
}

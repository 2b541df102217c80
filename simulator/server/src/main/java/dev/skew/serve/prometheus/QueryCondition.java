package dev.skew.serve.prometheus;

import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlParseException;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.promql.ValueType;
import dev.skew.rehearse.monitor.Monitoring;
import java.util.function.Function;

/** Holds while a PromQL expression returns a series, like the expression of an alerting rule. */
public final class QueryCondition implements MonitoredCondition {

  /** The sandbox answers no other request during an evaluation. */
  private static final long TIMEOUT_MILLIS = 10_000;

  private final Monitoring monitoring;
  private final String text;
  private final Expr expression;

  /**
   * @throws IllegalArgumentException if the expression is invalid, or is not a condition
   */
  public QueryCondition(Monitoring monitoring, String text) {
    this.monitoring = monitoring;
    this.text = text;
    try {
      this.expression = monitoring.engine().parse(text);
    } catch (PromqlParseException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    if (PromqlEngine.typeOf(expression) != ValueType.VECTOR) {
      throw new IllegalArgumentException("must return an instant vector, such as up == 0");
    }
    if (hasBoolModifier(expression)) {
      throw new IllegalArgumentException(
          "a comparison with bool returns a series even if it is false; remove bool");
    }
  }

  private static boolean hasBoolModifier(Expr expression) {
    return expression instanceof Expr.Parens parens
        ? hasBoolModifier(parens.inner())
        : expression instanceof Expr.Binary binary && binary.isBool();
  }

  @Override
  public boolean holds(long nowNanos) {
    return !EmptyResultExplainer.isEmpty(evaluatorAt(nowNanos).apply(expression));
  }

  @Override
  public String explain(long nowNanos) {
    Function<Expr, PromqlResult> evaluator = evaluatorAt(nowNanos);
    return String.join(
        "; ",
        QueryAnnotations.of(monitoring)
            .infos(expression, text, evaluator.apply(expression), evaluator));
  }

  private Function<Expr, PromqlResult> evaluatorAt(long nanos) {
    PromqlEngine engine =
        QueryLimits.DEFAULT.engine(monitoring.profile().promqlOptions(), TIMEOUT_MILLIS);
    return part -> engine.instant(part, monitoring.series(), monitoring.millisAt(nanos));
  }
}

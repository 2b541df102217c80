package dev.skew.serve.prometheus;

import static dev.skew.rehearse.tune.rule.ExpressionTraits.selectors;

import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.promql.AggregateOperator;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlParseException;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.promql.ValueType;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.ScrapedInputs;
import dev.skew.rehearse.simulation.CheckResult;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Holds while a PromQL expression returns a series, like the expression of an alerting rule. */
public final class QueryCondition implements MonitoredCondition {

  /** The sandbox answers no other request during an evaluation. */
  private static final long TIMEOUT_MILLIS = 10_000;

  private static final String ALERTS = "ALERTS";

  private static final Set<AggregateOperator> OF_ALL_SERIES =
      Set.of(AggregateOperator.MIN, AggregateOperator.MAX, AggregateOperator.AVG);

  private final Monitoring monitoring;
  private final String text;
  private final Expr expression;

  /** The alerts that it selects by name from {@code ALERTS}. Creating one validates its name. */
  private final List<AlertCondition> alerts;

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
    if (hasDefault(expression)) {
      throw new IllegalArgumentException(
          "a query that ends in 'or vector(...)' always returns a series; remove that, or compare the result");
    }
    if (hasBoolModifier(expression)) {
      throw new IllegalArgumentException(
          "a comparison with bool returns a series even if it is false; remove bool");
    }
    this.alerts =
        selectors(expression)
            .filter(selector -> selector.metric().equals(ALERTS))
            .flatMap(selector -> selector.matchers().stream())
            .filter(
                matcher ->
                    matcher.equals(LabelMatcher.equal(AlertTransition.ALERT_NAME, matcher.value())))
            .map(matcher -> new AlertCondition(monitoring, matcher.value(), true))
            .toList();
  }

  private static boolean hasBoolModifier(Expr expression) {
    if (expression instanceof Expr.Aggregate aggregate) {
      return hasBoolModifier(aggregate.operand());
    }
    return expression instanceof Expr.Parens parens
        ? hasBoolModifier(parens.inner())
        : expression instanceof Expr.Binary binary && binary.isBool();
  }

  private static boolean hasDefault(Expr expression) {
    return expression instanceof Expr.Parens parens
        ? hasDefault(parens.inner())
        : expression instanceof Expr.Binary binary
            && binary.operator() == BinaryOperator.OR
            && binary.right() instanceof Expr.Call call
            && call.function().name().equals("vector");
  }

  @Override
  public Monitoring monitoring() {
    return monitoring;
  }

  @Override
  public List<Expr> expressions() {
    return List.of(expression);
  }

  @Override
  public boolean isTrue(long nowNanos) {
    return !EmptyResultExplainer.isEmpty(evaluatorAt(nowNanos).apply(expression));
  }

  @Override
  public List<AlertCondition> alerts() {
    return alerts;
  }

  @Override
  public CheckResult confirm(long nowNanos) {
    CheckResult result = MonitoredCondition.super.confirm(nowNanos);
    if (!result.holds()) {
      return result;
    }
    ScrapedInputs inputs = new ScrapedInputs(monitoring, expressions(), nowNanos);
    List<Labels> series = EmptyResultExplainer.labels(evaluatorAt(nowNanos).apply(expression));
    if (speaksForAllSeries() && series.stream().allMatch(inputs::areHidden)) {
      return CheckResult.inconclusive(
          "it holds only while a fault of the monitoring hides series", "end that fault");
    }
    return series.stream().allMatch(inputs::precedeLastFault)
        ? CheckResult.inconclusive(
            "it holds only by a scrape from before the latest fault", "wait longer")
        : result;
  }

  /**
   * Whether a hidden series could make the condition false, as in {@code absent(up == 0)}. A query
   * that looks for missing series or counts them is about what is hidden.
   */
  private boolean speaksForAllSeries() {
    boolean rulesOutValues =
        ExprTrees.walk(expression, Expr.Call.class)
            .filter(call -> call.function().name().equals("absent"))
            .anyMatch(call -> ExprTrees.walk(call, Expr.Binary.class).findAny().isPresent());
    return rulesOutValues
        || ExprTrees.walk(expression, Expr.Aggregate.class)
            .anyMatch(each -> OF_ALL_SERIES.contains(each.operator()));
  }

  @Override
  public String explain(long nowNanos) {
    if (!alerts.isEmpty() && alerts.stream().noneMatch(alert -> alert.isTrue(nowNanos))) {
      return alerts.stream()
          .map(alert -> alert.explain(nowNanos))
          .collect(Collectors.joining("; "));
    }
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

package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.ValueType;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds alerts without a condition, which fire for every series whatever its value, including NaN.
 */
final class ConditionCheck implements RuleLint.Check {

  private static final List<String> ABSENCE = List.of("absent", "absent_over_time");

  /** Series that exist only while there is a problem. */
  private static final List<String> PROBLEM_METRICS = List.of("ALERTS", "ALERTS_FOR_STATE");

  @Override
  public void inspect(Rule rule, RuleGroup group, FindingCollector findings) {
    Expr expression = rule.expression();
    ValueType type = PromqlEngine.typeOf(expression);
    if (type == ValueType.MATRIX || type == ValueType.STRING) {
      findings.add(
          "no-result",
          expression,
          "returns a " + type.words() + "; a rule must return an instant vector or a scalar",
          "last_over_time(...), or another range function");
    } else if (rule instanceof Rule.Alerting
        && expression.readsSeries() // a heartbeat such as Watchdog is meant to fire all the time
        && !filtersSeries(expression, findings.context()::isFiltered)) {
      String text = PromqlEngine.format(expression);
      findings.add(
          "always-fires",
          expression,
          "has no condition, so the alert fires for every series regardless of its"
              + " value, including NaN",
          (ExprTrees.stripParens(expression) instanceof Binary ? "(" + text + ")" : text)
              + " > THRESHOLD");
    } else {
      checkNan(expression, findings);
    }
  }

  /** Whether an expression can filter out some of the series that it selects. */
  static boolean filtersSeries(Expr expression, Predicate<String> isFiltered) {
    if (expression instanceof VectorSelector selector) {
      return PROBLEM_METRICS.contains(selector.metric())
          || MetricFacts.lists(MetricFacts::problemMetrics, selector.metric())
          || isFiltered.test(selector.metric());
    }
    if (ExprTrees.isCall(expression, ABSENCE)) {
      return true;
    }
    if (expression instanceof Binary binary) {
      BinaryOperator operator = binary.operator();
      if (operator == BinaryOperator.OR) {
        return filtersSeries(binary.left(), isFiltered)
            && filtersSeries(binary.right(), isFiltered);
      }
      if (operator.isSet() || (operator.isComparison() && !binary.isBool())) {
        return true;
      }
    }
    return expression.children().stream().anyMatch(each -> filtersSeries(each, isFiltered));
  }

  /** NaN is unequal to everything, so only {@code !=} keeps it. */
  private static void checkNan(Expr expression, FindingCollector findings) {
    if (ExprTrees.stripParens(expression) instanceof Binary binary
        && binary.operator() == BinaryOperator.NOT_EQUAL
        && !binary.isBool()
        && ExprTrees.walk(binary.left()).anyMatch(ConditionCheck::isRatio)) {
      String left = PromqlEngine.format(binary.left());
      findings.add(
          "nan-fires",
          binary,
          "also matches NaN, which the ratio returns when there is no traffic (0/0)",
          PromqlEngine.format(binary) + " and " + left + " == " + left);
    }
  }

  private static boolean isRatio(Expr expression) {
    return expression instanceof Binary binary && binary.operator() == BinaryOperator.DIVIDE;
  }
}

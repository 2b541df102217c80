package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.Finding.Effect;
import dev.skew.observe.lint.KnownMetric.Property;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.ExprEdits;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.ValueType;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds alerts without a condition, which fire for every series whatever its value, including NaN.
 */
final class ConditionCheck implements RuleLint.Check {

  static final List<String> ABSENCE = List.of("absent", "absent_over_time");

  @Override
  public void inspect(Rule rule, FindingCollector findings) {
    Expr expression = rule.expression();
    ValueType type = PromqlEngine.typeOf(expression);
    if (type == ValueType.MATRIX || type == ValueType.STRING) {
      findings.add(
          LintKind.NO_RESULT,
          Effect.CANNOT_FIRE,
          expression,
          "returns a " + type.words() + "; a rule must return an instant vector or a scalar",
          type == ValueType.MATRIX
              ? findings.replacing(expression, ExprEdits.call("last_over_time", expression))
              : "select a metric");
    } else if (rule instanceof Rule.Alerting
        && expression.readsSeries() // a heartbeat such as Watchdog is meant to fire all the time
        && !findings.cannotFire()) {
      if (hasCondition(expression, findings.context())) {
        checkNan(expression, findings);
      } else {
        reportNoCondition(expression, findings);
      }
    }
  }

  private static void reportNoCondition(Expr expression, FindingCollector findings) {
    String reason = "has no condition, so the alert fires for every series regardless of its value";
    if (mayTestPresence(expression, findings.context())) {
      findings.note(
          LintKind.ALWAYS_FIRES,
          expression,
          reason,
          "add a comparison, unless these series exist only during a problem");
      return;
    }
    String suggestion = "add a comparison with a threshold";
    if (expression.withoutParens() instanceof Binary binary
        && binary.isBool()
        && ExprTrees.isVector(binary)) {
      suggestion = findings.replacing(binary, binary.withBool(false));
    }
    findings.add(
        LintKind.ALWAYS_FIRES,
        Effect.ALWAYS_FIRES,
        expression,
        reason + ", including NaN",
        suggestion);
  }

  /**
   * Whether the matchers on an unknown metric, or the rules of another set, may be the condition.
   */
  private static boolean mayTestPresence(Expr expression, LintContext context) {
    return ExprTrees.walk(expression, Binary.class).noneMatch(Binary::isBool)
        && ExprTrees.walk(expression).noneMatch(each -> ExprTrees.isCall(each, CounterCheck.RATES))
        && ExprTrees.walk(expression, VectorSelector.class)
            .filter(each -> context.known(each.metric()).type() == KnownMetric.Type.UNKNOWN)
            .filter(each -> context.recordingRules().count(each.metric()) == 0)
            .anyMatch(
                each ->
                    !each.matchers().isEmpty()
                        || each.metric().contains(":")
                        || ExprTrees.walk(expression).anyMatch(ExprTrees::ignoresValues));
  }

  /** Whether an expression is written to filter out some of the series that it selects. */
  static boolean hasCondition(Expr expression, LintContext context) {
    return filters(expression, context, comparison -> true);
  }

  /** Whether an expression filters its series, ignoring the comparisons that are always true. */
  static boolean hasEffectiveCondition(Expr expression, LintContext context) {
    return filters(expression, context, each -> !each.isAlwaysTrue(context.ranges()));
  }

  private static boolean filters(
      Expr expression, LintContext context, Predicate<Comparison> counts) {
    if (expression instanceof VectorSelector selector) {
      return context.known(selector.metric()).has(Property.SPARSE)
          || MetricFacts.lists(MetricFacts::problemMetrics, selector.metric())
          || context.server().isPlaceholder(selector.metric())
          || context.isFiltered(selector);
    }
    if (ExprTrees.isCall(expression, ABSENCE)) {
      return true;
    }
    if (expression instanceof Binary binary) {
      if (binary.operator() == BinaryOperator.OR) {
        return filters(binary.left(), context, counts) && filters(binary.right(), context, counts);
      }
      if (binary.operator().isSet() || Comparison.filtering(binary).filter(counts).isPresent()) {
        return true;
      }
    }
    return expression.children().stream().anyMatch(each -> filters(each, context, counts));
  }

  /** NaN is unequal to everything, so only {@code !=} keeps it. */
  private static void checkNan(Expr expression, FindingCollector findings) {
    if (expression.withoutParens() instanceof Binary binary
        && binary.operator() == BinaryOperator.NOT_EQUAL) {
      ExprTrees.walk(binary.left(), Binary.class)
          .filter(
              each ->
                  ExprTrees.isDivision(each)
                      && isRateOfZero(each.left())
                      && isRateOfZero(each.right()))
          .findFirst()
          .map(Binary::right)
          .ifPresent(
              divisor ->
                  findings.add(
                      LintKind.NAN_FIRES,
                      Effect.NOISY,
                      binary,
                      "also matches NaN, which the ratio returns when there is no traffic (0/0)",
                      findings.replacing(
                          divisor,
                          ExprEdits.binary(
                              divisor,
                              BinaryOperator.GREATER,
                              new Expr.NumberLiteral(0, divisor.span())))));
    }
  }

  /** Whether an expression is a rate that can be 0. */
  private static boolean isRateOfZero(Expr expression) {
    return ExprTrees.walk(expression).anyMatch(each -> ExprTrees.isCall(each, CounterCheck.RATES))
        && ExprTrees.walk(expression)
            .noneMatch(
                each -> each instanceof Binary || ExprTrees.isCall(each, List.of("clamp_min")));
  }
}

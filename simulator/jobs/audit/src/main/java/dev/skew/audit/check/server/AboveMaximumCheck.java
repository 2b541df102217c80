package dev.skew.audit.check.server;

import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.live.ServerQueries;
import dev.skew.audit.trace.Trace;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.observe.lint.Comparison;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.promql.AggregateOperator;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.Numbers;
import dev.skew.observe.promql.PromqlEngine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/** Compares thresholds with the highest value that the series of the server allow. */
record AboveMaximumCheck(CheckInfo info) implements ServerCheck {
  /** Some ratios, such as that of fragmentation, can exceed 1 several times. */
  private static final double LOWEST_PERCENTAGE = 20;

  /** The highest value of an expression. */
  private record Ceiling(double value, String evidence, String fix) {}

  /** An expression as the product of an operand and a positive number, as for a change of unit. */
  private record Scaled(Expr operand, double factor) {
    static Scaled of(Expr expression) {
      if (expression instanceof Expr.Binary product
          && product.operator() == BinaryOperator.MULTIPLY) {
        if (product.right() instanceof Expr.NumberLiteral factor && factor.value() > 0) {
          return new Scaled(product.left(), factor.value());
        }
        if (product.left() instanceof Expr.NumberLiteral factor && factor.value() > 0) {
          return new Scaled(product.right(), factor.value());
        }
      }
      return new Scaled(expression, 1);
    }
  }

  @Override
  public List<AuditFinding> examine(LiveAlerts alerts) {

    List<AuditFinding> findings = new ArrayList<>();
    for (Trace trace : alerts.evaluable()) {
      for (Expr needed : alerts.neededBy(trace)) {
        Comparison.filtering(needed)
            .filter(Comparison::isAbove)
            .flatMap(each -> examineComparison(each, trace, alerts))
            .ifPresent(findings::add);
      }
    }
    return findings;
  }

  private Optional<AuditFinding> examineComparison(
      Comparison comparison, Trace trace, LiveAlerts alerts) {
    if (!(comparison.threshold().withoutParens() instanceof Expr.NumberLiteral number)) {
      return Optional.empty();
    }
    Scaled scaled = Scaled.of(withoutSummaries(comparison.operand()));
    Expr operand = withoutSummaries(scaled.operand);
    Expr definition = withoutSummaries(alerts.definitionOf(operand).orElse(operand));
    double threshold = number.value() / scaled.factor;
    ServerQueries queries = alerts.server().queries();
    Optional<Ceiling> ceiling = ofQuantile(definition, queries);
    if (ceiling.isEmpty() && !mayBePercentage(definition)) {
      ceiling = ofRatio(operand, threshold, queries);
    }
    return ceiling
        .filter(
            each ->
                comparison.operator() == BinaryOperator.GREATER
                    ? each.value <= threshold
                    : each.value < threshold)
        .map(
            each ->
                info.error(
                        trace.alert().origin(),
                        "cannot fire: the value is never "
                            + comparison.operator().symbol()
                            + " "
                            + Numbers.format(number.value()),
                        each.fix)
                    .because(alerts.server().origin().says(each.evidence))
                    .breaking(trace.part()));
  }

  /** Removes the operations that stay within the range of their operand. */
  private static Expr withoutSummaries(Expr expression) {
    boolean keepsRange =
        expression instanceof Expr.Parens
            || expression instanceof Expr.MatrixSelector
            || expression instanceof Expr.Subquery
            || (expression instanceof Expr.Aggregate aggregate
                && List.of(AggregateOperator.MIN, AggregateOperator.MAX, AggregateOperator.AVG)
                    .contains(aggregate.operator()))
            || (expression instanceof Expr.Call call
                && call.function().name().matches("(min|max|avg|last)_over_time"));
    return keepsRange ? withoutSummaries(expression.children().get(0)) : expression;
  }

  /**
   * A quantile in the bucket +Inf is reported as the bound below it. A native histogram has no such
   * bound.
   */
  private static Optional<Ceiling> ofQuantile(Expr expression, ServerQueries queries) {
    if (!(expression instanceof Expr.Call call
        && call.function().name().equals("histogram_quantile")
        && call.arguments().get(0) instanceof Expr.NumberLiteral quantile
        && quantile.value() <= 1)) {
      return Optional.empty();
    }
    List<OptionalDouble> bounds =
        queries
            .values("le", PromqlEngine.format(call.arguments().get(1)))
            .orElse(List.of())
            .stream()
            .map(Numbers::parseSigned)
            .toList();
    if (bounds.stream().anyMatch(OptionalDouble::isEmpty)) {
      return Optional.empty();
    }
    return bounds.stream()
        .map(OptionalDouble::orElseThrow)
        .filter(Double::isFinite)
        .max(Double::compare)
        .map(
            highest ->
                new Ceiling(
                    highest,
                    "the highest finite bucket is " + Numbers.format(highest),
                    "lower the threshold, or add a bucket above it"));
  }

  /** A percentage of errors stays below 1 on a good day too, and may still be called a ratio. */
  private static boolean mayBePercentage(Expr definition) {
    return ExprTrees.walk(definition, Expr.NumberLiteral.class)
        .anyMatch(each -> each.value() == 100);
  }

  /** The name states the unit, and the samples have to bear it out. */
  private static Optional<Ceiling> ofRatio(
      Expr expression, double threshold, ServerQueries queries) {
    if (!(expression instanceof VectorSelector selector)
        || !selector.metric().matches(".*[_:]ratio([_:].*)?")
        || threshold < LOWEST_PERCENTAGE
        || threshold > 100) {
      return Optional.empty();
    }
    String highest =
        "max(max_over_time(%s[1d]))"
            .formatted(ServerQueries.selector(selector.metric(), selector.matchers()));
    return queries.hasSeries(highest + " > 0 <= 1") == Answer.YES
        ? Optional.of(
            new Ceiling(
                1,
                selector.metric() + " is a ratio, and was at most 1 during the last day",
                "divide the threshold by 100"))
        : Optional.empty();
  }
}

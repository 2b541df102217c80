package dev.skew.observe.lint;

import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.VectorSelector;
import java.util.List;
import java.util.OptionalDouble;

/** Recognizes {@code timestamp} of a computed value, which is always the time of the evaluation. */
final class Timestamps {
  static final String REASON = "timestamp of a computed value is the time of the evaluation";

  private Timestamps() {}

  /**
   * The left operand minus the right one, if both are a fixed time from now and one is such a call.
   */
  static OptionalDouble difference(Binary binary, RangeAnalysis ranges) {
    double difference =
        binary.children().stream().anyMatch(Timestamps::isOfComputed)
            ? fromNow(binary.left(), ranges) - fromNow(binary.right(), ranges)
            : Double.NaN;
    return Double.isNaN(difference) ? OptionalDouble.empty() : OptionalDouble.of(difference);
  }

  /** Whether a comparison of two such times is never true. */
  static boolean neverPasses(Binary comparison, RangeAnalysis ranges) {
    return difference(comparison, ranges).stream()
        .anyMatch(
            each -> Range.exactly(each).filter(comparison.operator(), Range.exactly(0)).isEmpty());
  }

  private static boolean isOfComputed(Expr expression) {
    Expr bare = expression.withoutParens();
    return ExprTrees.isCall(bare, List.of("timestamp"))
        && !(bare.children().get(0).withoutParens() instanceof VectorSelector);
  }

  /** Returns NaN if it is not known. */
  private static double fromNow(Expr expression, RangeAnalysis ranges) {
    Expr bare = expression.withoutParens();
    if (bare instanceof Binary binary
        && binary.operator() == BinaryOperator.SUBTRACT
        && ranges.of(binary.right()).isExact()) {
      return fromNow(binary.left(), ranges) - ranges.of(binary.right()).min();
    }
    return isOfComputed(bare) || ExprTrees.isCall(bare, List.of("time")) ? 0 : Double.NaN;
  }
}

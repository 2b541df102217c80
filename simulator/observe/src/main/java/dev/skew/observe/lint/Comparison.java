package dev.skew.observe.lint;

import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Binary;
import java.util.Optional;

/** A comparison, turned so that the operand whose series it filters comes first. */
public record Comparison(Expr operand, BinaryOperator operator, Expr threshold) {

  static Comparison of(Binary binary) {
    return !ExprTrees.isVector(binary.left()) && ExprTrees.isVector(binary.right())
        ? new Comparison(binary.right(), mirrored(binary.operator()), binary.left())
        : new Comparison(binary.left(), binary.operator(), binary.right());
  }

  /** The comparison that an expression is, unless it has the {@code bool} modifier. */
  public static Optional<Comparison> filtering(Expr expression) {
    return expression.withoutParens() instanceof Binary binary
            && binary.operator().isComparison()
            && !binary.isBool()
        ? Optional.of(of(binary))
        : Optional.empty();
  }

  /** The operator that has the same meaning when the operands are swapped. */
  static BinaryOperator mirrored(BinaryOperator operator) {
    return switch (operator) {
      case GREATER -> BinaryOperator.LESS;
      case GREATER_OR_EQUAL -> BinaryOperator.LESS_OR_EQUAL;
      case LESS -> BinaryOperator.GREATER;
      case LESS_OR_EQUAL -> BinaryOperator.GREATER_OR_EQUAL;
      default -> operator;
    };
  }

  /** An expression without the comparisons that filter it. */
  public static Expr unfiltered(Expr expression) {
    return filtering(expression)
        .map(each -> unfiltered(each.operand))
        .orElseGet(() -> expression.withoutParens());
  }

  public boolean isAbove() {
    return operator == BinaryOperator.GREATER || operator == BinaryOperator.GREATER_OR_EQUAL;
  }

  boolean isBelow() {
    return operator == BinaryOperator.LESS || operator == BinaryOperator.LESS_OR_EQUAL;
  }

  boolean isAlwaysTrue(RangeAnalysis ranges) {
    return ranges.of(operand).alwaysPasses(operator, ranges.of(threshold));
  }
}

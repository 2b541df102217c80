package dev.skew.rehearse.tune.rule;

import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.NumberLiteral;
import dev.skew.observe.promql.Expr.Parens;
import dev.skew.observe.promql.Expr.Unary;
import dev.skew.observe.promql.PromqlEngine;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Optional;

/**
 * The constant that an expression is compared with, in the syntax tree. Guards, such as the right
 * side of {@code unless} or {@code and on () traffic > 0}, have no threshold.
 *
 * @param comparison the filtering comparison
 * @param isOnRight whether the constant is the right operand
 */
public record Threshold(Binary comparison, boolean isOnRight, double value) {

  public static Optional<Threshold> in(Expr expression) {
    if (expression instanceof Parens parens) {
      return in(parens.inner());
    }
    if (!(expression instanceof Binary binary)) {
      return Optional.empty();
    }
    if (binary.operator().isSet()) {
      return inSet(binary);
    }
    if (isLabelJoin(binary)) {
      return in(binary.left());
    }
    if (!binary.operator().isComparison() || binary.isBool()) {
      return Optional.empty();
    }
    return number(binary.right())
        .map(value -> new Threshold(binary, /* isOnRight= */ true, value))
        .or(() -> number(binary.left()).map(value -> new Threshold(binary, false, value)));
  }

  private static Optional<Threshold> inSet(Binary set) {
    Optional<Threshold> left = in(set.left());
    Optional<Threshold> right = in(set.right());
    if (set.operator() == BinaryOperator.OR) {
      return left.filter(Threshold::isTunable)
          .or(() -> right.filter(Threshold::isTunable))
          .or(() -> left)
          .or(() -> right);
    }
    if (set.operator() == BinaryOperator.UNLESS) {
      return left;
    }
    boolean isGlobalGuard = set.matching().isOn() && set.matching().labels().isEmpty();
    boolean isLeftGuard =
        left.map(each -> each.isGuardOf(right)).orElse(!ExpressionTraits.compares(set.left()));
    return isLeftGuard && !isGlobalGuard ? right.filter(Threshold::isTunable).or(() -> left) : left;
  }

  /** Whether this only requires a live target, or traffic for the ratio or latency that follows. */
  private boolean isGuardOf(Optional<Threshold> other) {
    if (comparison.operator() == BinaryOperator.EQUAL) {
      return value == 1;
    }
    return isUpper()
        && !ExpressionTraits.isRatioOrQuantile(measured())
        && other.filter(each -> ExpressionTraits.isRatioOrQuantile(each.measured())).isPresent();
  }

  /**
   * Whether an operation only adds labels, as in {@code (x > 5) * on (instance) group_left
   * (nodename) node_uname_info}.
   */
  private static boolean isLabelJoin(Binary binary) {
    return binary.operator() == BinaryOperator.MULTIPLY
        && binary.matching().many() == Expr.Matching.Many.LEFT;
  }

  /** Removes the rounding error of arithmetic on decimal constants. */
  static double rounded(double value) {
    return Double.isFinite(value)
        ? new BigDecimal(value).round(new MathContext(12)).doubleValue()
        : value;
  }

  static Optional<Double> calculate(BinaryOperator operator, double left, double right) {
    return switch (operator) {
      case ADD -> Optional.of(left + right);
      case SUBTRACT -> Optional.of(left - right);
      case MULTIPLY -> Optional.of(left * right);
      case DIVIDE -> Optional.of(left / right);
      case POWER -> Optional.of(StrictMath.pow(left, right));
      default -> Optional.empty();
    };
  }

  /** The value of arithmetic on numbers alone, such as {@code 24 * 3600}. */
  public static Optional<Double> number(Expr expression) {
    if (expression instanceof Parens parens) {
      return number(parens.inner());
    }
    if (expression instanceof Unary unary) {
      return number(unary.operand()).map(value -> unary.isNegative() ? -value : value);
    }
    if (expression instanceof Binary binary) {
      return number(binary.left())
          .flatMap(
              left ->
                  number(binary.right())
                      .flatMap(right -> calculate(binary.operator(), left, right)))
          .map(Threshold::rounded);
    }
    return expression instanceof NumberLiteral literal
        ? Optional.of(literal.value())
        : Optional.empty();
  }

  /** The expression that is compared with the constant. */
  public Expr measured() {
    return isOnRight ? comparison.left() : comparison.right();
  }

  /** Whether larger values are worse. */
  public boolean isUpper() {
    BinaryOperator operator = comparison.operator();
    return isOnRight
        == (operator == BinaryOperator.GREATER || operator == BinaryOperator.GREATER_OR_EQUAL);
  }

  /** The operator as it reads with the number on the right. */
  public String symbol() {
    String symbol = comparison.operator().symbol();
    if (isOnRight) {
      return symbol;
    }
    return isUpper() ? symbol.replace('<', '>') : symbol.replace('>', '<');
  }

  /** The threshold in a form in which {@code > 3} equals {@code >= 4} for a count. */
  public double firingValue() {
    return isCount() && !symbol().contains("=") ? value + (isUpper() ? 1 : -1) : value;
  }

  /** Whether only whole numbers make sense. */
  boolean isCount() {
    return ExpressionTraits.countsEvents(measured())
        || (value == Math.rint(value) && !ExpressionTraits.isFractional(measured()));
  }

  /** The worse of two values, ignoring NaN. */
  public double worse(double one, double other) {
    if (Double.isNaN(one) || Double.isNaN(other)) {
      return Double.isNaN(one) ? other : one;
    }
    return isUpper() ? Math.max(one, other) : Math.min(one, other);
  }

  /** The better of two values, ignoring NaN. */
  public double better(double one, double other) {
    return -worse(-one, -other);
  }

  /** Whether the threshold can be varied, unlike a test for a state. */
  boolean isTunable() {
    BinaryOperator operator = comparison.operator();
    return operator != BinaryOperator.EQUAL
        && operator != BinaryOperator.NOT_EQUAL
        && (value != 0 || (isUpper() && ExpressionTraits.countsEvents(measured())))
        && Double.isFinite(value);
  }

  /**
   * Whether the threshold can be varied if recorded values show the scale, so that a threshold of 0
   * can be raised too.
   */
  public boolean isVariable() {
    return isTunable()
        || (value == 0
            && isUpper()
            && symbol().startsWith(">")
            && ExpressionTraits.isFractional(measured()));
  }

  /** Whether an expression returns the measured values that pass this threshold and any guards. */
  public boolean decidesAlone(Expr expression) {
    if (expression instanceof Parens parens) {
      return decidesAlone(parens.inner());
    }
    if (expression.equals(comparison)) {
      return true;
    }
    return expression instanceof Binary binary
        && binary.operator().isSet()
        && binary.operator() != BinaryOperator.OR
        && decidesAlone(binary.left())
        && replacedIn(binary.right(), Double.POSITIVE_INFINITY).equals(binary.right());
  }

  /** Replaces this threshold in an expression with another value. */
  public Expr replacedIn(Expr expression, double other) {
    if (expression instanceof Parens parens) {
      return new Parens(replacedIn(parens.inner(), other), parens.span());
    }
    if (!(expression instanceof Binary binary)) {
      return expression;
    }
    Expr left = binary.left();
    Expr right = binary.right();
    if (binary.operator().isSet() || isLabelJoin(binary)) {
      left = replacedIn(left, other);
      right = binary.operator() == BinaryOperator.UNLESS ? right : replacedIn(right, other);
    } else if (in(binary).filter(this::isSameLimit).isPresent()) {
      left = isOnRight ? left : constant(left, other);
      right = isOnRight ? constant(right, other) : right;
    }
    return binary.withOperands(left, right);
  }

  /** The windows of a multiwindow alert share one threshold, and change together. */
  private boolean isSameLimit(Threshold other) {
    return value == other.value
        && isOnRight == other.isOnRight
        && comparison.operator() == other.comparison.operator()
        && withoutWindows().equals(other.withoutWindows());
  }

  private String withoutWindows() {
    return PromqlEngine.format(measured()).replaceAll("\\d+[smhdw]|\\s", "");
  }

  /** Changes only the first factor of a product, such as the burn rate in {@code 14.4 * 0.001}. */
  private static Expr constant(Expr written, double value) {
    if (written instanceof Parens parens) {
      Expr inner = constant(parens.inner(), value);
      return inner instanceof Binary ? new Parens(inner, parens.span()) : inner;
    }
    if (written instanceof Binary product && product.operator() == BinaryOperator.MULTIPLY) {
      double factor = rounded(value / number(product.right()).orElseThrow());
      if (Double.isFinite(factor)
          && BigDecimal.valueOf(factor).stripTrailingZeros().precision() <= 6) {
        return product.withOperands(constant(product.left(), factor), product.right());
      }
    }
    return new NumberLiteral(value, written.span());
  }
}

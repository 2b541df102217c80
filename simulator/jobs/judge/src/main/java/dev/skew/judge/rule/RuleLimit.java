package dev.skew.judge.rule;

import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.NumberLiteral;
import dev.skew.observe.promql.ExprEdits;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.rehearse.tune.rule.Threshold;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The number in an expression that sets its sensitivity: a threshold, or the factor in {@code used
 * > size * 0.6}, which is a threshold on {@code used / size}.
 */
public final class RuleLimit {

  /** A comparison with a multiple of another series. */
  private record Multiple(Binary comparison, Binary product, boolean isFactorFirst) {

    static Optional<Multiple> in(Expr expression) {
      if (!(expression.withoutParens() instanceof Binary binary)) {
        return Optional.empty();
      }
      if (binary.operator().isSet()) {
        return binary.operator() == BinaryOperator.OR ? Optional.empty() : in(binary.left());
      }
      if (!binary.operator().isComparison()
          || !binary.left().readsSeries()
          || !(binary.right().withoutParens() instanceof Binary product)
          || product.operator() != BinaryOperator.MULTIPLY) {
        return Optional.empty();
      }
      return Stream.of(new Multiple(binary, product, false), new Multiple(binary, product, true))
          .filter(each -> each.factor() instanceof NumberLiteral number && number.value() > 0)
          .filter(each -> each.base().readsSeries())
          .findFirst();
    }

    Expr factor() {
      return isFactorFirst ? product.left() : product.right();
    }

    Expr base() {
      return isFactorFirst ? product.right() : product.left();
    }

    Expr asRatio() {
      Binary plain = ExprEdits.binary(comparison.left(), BinaryOperator.DIVIDE, base());
      Binary ratio = plain.withBool(false).withMatching(comparison.matching());
      return ExprEdits.binary(ratio, comparison.operator(), factor());
    }

    Expr productWith(double value) {
      Expr number = new NumberLiteral(value, factor().span());
      return product.withOperands(isFactorFirst ? number : base(), isFactorFirst ? base() : number);
    }
  }

  private final Expr written;
  private final Optional<Multiple> multiple;

  /** The expression with a constant threshold. */
  private final Expr comparable;

  private final Threshold threshold;

  private RuleLimit(Expr written, Optional<Multiple> multiple, Threshold threshold) {
    this.written = written;
    this.multiple = multiple;
    this.comparable = comparable(written);
    this.threshold = threshold;
  }

  /** Returns empty if the expression tests a state, so that only its {@code for} can change. */
  public static Optional<RuleLimit> in(Expr expression) {
    return Threshold.in(comparable(expression))
        .filter(Threshold::isVariable)
        .map(each -> new RuleLimit(expression, multipleIn(expression), each));
  }

  /** The same condition with any factor turned into a threshold on a ratio. */
  public static Expr comparable(Expr expression) {
    return multipleIn(expression)
        .map(each -> replace(expression, each.comparison(), each.asRatio()))
        .orElse(expression);
  }

  private static Optional<Multiple> multipleIn(Expr expression) {
    return Threshold.in(expression).isPresent() ? Optional.empty() : Multiple.in(expression);
  }

  private static Expr replace(Expr tree, Expr node, Expr replacement) {
    return ExprEdits.rewrite(
        tree, each -> each.equals(node) ? Optional.of(replacement) : Optional.empty());
  }

  public double value() {
    return threshold.value();
  }

  /** The expression whose values are compared with {@link #value}. */
  public Expr measured() {
    return threshold.measured();
  }

  /** The comparison alone, without any guards. */
  public Expr comparison() {
    return multiple.map(Multiple::comparison).orElse(threshold.comparison());
  }

  /** The same values, at the times when any guards let them through. */
  public Expr guardedValues() {
    return !decidesAlone() || isUnguarded()
        ? measured()
        : threshold.replacedIn(comparable, sign() * Double.NEGATIVE_INFINITY);
  }

  public boolean isUpper() {
    return threshold.isUpper();
  }

  /** 1 if higher values are worse, and -1 if lower ones are. */
  public int sign() {
    return isUpper() ? 1 : -1;
  }

  /** The operator as it reads with the number on the right. */
  public String symbol() {
    return threshold.symbol();
  }

  /** Whether the expression is nothing but this comparison. */
  public boolean isUnguarded() {
    return comparable.withoutParens().equals(threshold.comparison());
  }

  /** Whether the result follows from the measured value and any guards. */
  public boolean decidesAlone() {
    return threshold.decidesAlone(comparable);
  }

  /** What the threshold is written as a multiple of, such as 3600 for {@code 24 * 3600}. */
  public double unit() {
    Binary comparison = threshold.comparison();
    Expr constant = threshold.isOnRight() ? comparison.right() : comparison.left();
    while (constant.withoutParens() instanceof Binary product
        && product.operator() == BinaryOperator.MULTIPLY) {
      constant = product.left();
    }
    return constant.withoutParens() instanceof NumberLiteral first && first.value() != 0
        ? Math.abs(value() / first.value())
        : 1;
  }

  /** The whole expression with another value. */
  public Expr withValue(double other) {
    if (other == value()) {
      return written;
    }
    return multiple
        .map(each -> replace(written, each.product(), each.productWith(other)))
        .orElseGet(() -> threshold.replacedIn(written, other));
  }

  /** How another value reads after the operator, such as {@code 26 * 3600}. */
  public String textOf(double other) {
    if (multiple.isPresent()) {
      return PromqlEngine.format(multiple.get().productWith(other));
    }
    Binary changed = (Binary) threshold.replacedIn(threshold.comparison(), other);
    return PromqlEngine.format(threshold.isOnRight() ? changed.right() : changed.left());
  }
}

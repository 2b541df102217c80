package dev.skew.alerts.change;

import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.rehearse.tune.rule.Threshold;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A largest part of an expression that is a number, such as {@code 24 * 3600}.
 *
 * @param role what the expression does with it, without label matchers, such as {@code lag > _}
 * @param operation the operator and side alone, such as {@code > _}; empty for an argument
 * @param literals the numbers that are written in it
 */
record Constant(double value, String role, String operation, List<Double> literals) {
  private static final double TOLERANCE = 1e-9;
  private static final Pattern MATCHERS =
      Pattern.compile("\\{(?:[^}\"]|\"(?:[^\"\\\\]|\\\\.)*+\")*+}");

  /** The constants of an expression, in the order of the text. */
  static List<Constant> allIn(Expr expression) {
    List<Constant> all = new ArrayList<>();
    for (Expr child : expression.children()) {
      Optional<Double> value = Threshold.number(child);
      if (value.isPresent()) {
        all.add(of(expression, child, value.get()));
      } else {
        all.addAll(allIn(child));
      }
    }
    return all;
  }

  private static Constant of(Expr parent, Expr child, double value) {
    if (!(parent instanceof Expr.Binary binary)) {
      return new Constant(value, "", "", literalsIn(child));
    }
    boolean isRight = Threshold.number(binary.right()).isPresent();
    String symbol = binary.operator().symbol();
    String operation = isRight ? symbol + " _" : "_ " + symbol;
    String operand = PromqlEngine.format(isRight ? binary.left() : binary.right());
    String role = MATCHERS.matcher(operand).replaceAll("") + " " + operation;
    return new Constant(value, role, operation, literalsIn(child));
  }

  private static List<Double> literalsIn(Expr expression) {
    return expression instanceof Expr.NumberLiteral number
        ? List.of(number.value())
        : expression.children().stream().flatMap(each -> literalsIn(each).stream()).toList();
  }

  /** Whether two expressions differ at most in how they write their numbers. */
  static boolean areEquivalent(Expr one, Expr other) {
    Optional<Double> first = Threshold.number(one);
    Optional<Double> second = Threshold.number(other);
    if (first.isPresent() && second.isPresent()) {
      return areEqual(first.get(), second.get());
    }
    if (one instanceof Expr.Parens left && other instanceof Expr.Parens right) {
      return areEquivalent(left.inner(), right.inner());
    }
    if (one instanceof Expr.Binary left && other instanceof Expr.Binary right) {
      return left.operator() == right.operator()
          && left.isBool() == right.isBool()
          && left.matching().equals(right.matching())
          && areEquivalent(left.left(), right.left())
          && areEquivalent(left.right(), right.right());
    }
    return PromqlEngine.format(one).equals(PromqlEngine.format(other));
  }

  /** Whether two numbers are equal but for rounding. */
  static boolean areEqual(double one, double other) {
    return Math.abs(one - other) <= TOLERANCE * Math.min(Math.abs(one), Math.abs(other));
  }

  /** A finite number without the digits that only rounding has produced. */
  static BigDecimal decimal(double value) {
    return BigDecimal.valueOf(value).round(new MathContext(12)).stripTrailingZeros();
  }
}

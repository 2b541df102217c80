package dev.skew.observe.lint;

import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.telemetry.FloatText;
import java.math.BigDecimal;
import java.math.MathContext;

/**
 * The closed interval that holds all values of an expression other than NaN.
 *
 * @param reason the fact that limits the values; empty if they follow from the expression alone
 * @param isFlawed whether the limits follow from a mistake in an operand, which is reported there
 */
record Range(double min, double max, String reason, Basis basis, boolean isFlawed) {

  /** The kinds of reason for which there is a specific suggestion. */
  enum Basis {
    TOP_BUCKET,
    PART_OF_WHOLE,
    MEAN_OF_SHARES,
    OTHER
  }

  static final double INFINITY = Double.POSITIVE_INFINITY;
  static final Range ALL = of(-INFINITY, INFINITY, "");

  /** The range of an expression that returns no series. */
  static final Range EMPTY = new Range(INFINITY, -INFINITY, "", Basis.OTHER, /* isFlawed= */ true);

  private static final MathContext SHOWN_DIGITS = new MathContext(5);

  static Range of(double min, double max, String reason) {
    return new Range(min, max, reason, Basis.OTHER, /* isFlawed= */ false);
  }

  static Range exactly(double value) {
    return Double.isNaN(value) ? ALL : of(value, value, "");
  }

  boolean isEmpty() {
    return min > max;
  }

  boolean isExact() {
    return min == max;
  }

  /** Other limits that follow from these. An undefined limit is no limit. */
  Range to(double otherMin, double otherMax) {
    return isEmpty()
        ? EMPTY
        : new Range(
            Double.isNaN(otherMin) ? -INFINITY : otherMin,
            Double.isNaN(otherMax) ? INFINITY : otherMax,
            reason,
            basis,
            isFlawed);
  }

  Range because(String other) {
    return because(Basis.OTHER, other);
  }

  Range because(Basis kind, String other) {
    return new Range(min, max, other, kind, isFlawed);
  }

  Range flawed() {
    return new Range(min, max, reason, basis, /* isFlawed= */ true);
  }

  Range negated() {
    return to(-max, -min);
  }

  Range abs() {
    return to(Math.max(0, Math.max(min, -max)), Math.max(max, -min));
  }

  /** The range of a sum of one or more of the values. */
  Range summed() {
    return to(min >= 0 ? min : -INFINITY, max <= 0 ? max : INFINITY);
  }

  Range plus(Range other) {
    return with(other).to(min + other.min, max + other.max);
  }

  Range times(Range other) {
    double a = product(min, other.min);
    double b = product(min, other.max);
    double c = product(max, other.min);
    double d = product(max, other.max);
    return with(other)
        .to(Math.min(Math.min(a, b), Math.min(c, d)), Math.max(Math.max(a, b), Math.max(c, d)));
  }

  /** Zero times infinity is NaN, which has no place in the interval. */
  private static double product(double one, double other) {
    return one == 0 || other == 0 ? 0 : one * other;
  }

  Range dividedBy(Range other) {
    if (other.isExact() && other.min > 0) {
      return with(other).to(min / other.min, max / other.min);
    }
    return other.min >= 0
        ? times(other.to(1 / Math.abs(other.max), 1 / Math.abs(other.min)))
        : with(other).to(-INFINITY, INFINITY);
  }

  Range union(Range other) {
    if (isEmpty() || other.isEmpty()) {
      return (isEmpty() ? other : this).flawed();
    }
    return with(other).to(Math.min(min, other.min), Math.max(max, other.max));
  }

  /** The values that can pass a comparison with a value of the other range. */
  Range filter(BinaryOperator comparison, Range other) {
    Range kept =
        switch (comparison) {
          case GREATER -> within(Math.nextUp(other.min), INFINITY);
          case GREATER_OR_EQUAL -> within(other.min, INFINITY);
          case LESS -> within(-INFINITY, Math.nextDown(other.max));
          case LESS_OR_EQUAL -> within(-INFINITY, other.max);
          case EQUAL -> within(other.min, other.max);
          default -> this;
        };
    return other.isEmpty() ? EMPTY : kept;
  }

  private Range within(double lower, double upper) {
    if (lower <= min && upper >= max) {
      return this;
    }
    Range kept = to(Math.max(min, lower), Math.min(max, upper));
    return kept.isEmpty() ? EMPTY : kept.because("an earlier comparison filters the series");
  }

  /** Whether every value passes a comparison with every value of the other range. */
  boolean alwaysPasses(BinaryOperator comparison, Range other) {
    return switch (comparison) {
      case GREATER -> min > other.max;
      case GREATER_OR_EQUAL -> min >= other.max;
      case LESS -> max < other.min;
      case LESS_OR_EQUAL -> max <= other.min;
      case EQUAL -> isExact() && other.isExact() && min == other.min;
      default -> max < other.min || min > other.max;
    };
  }

  /** The reason and the flaw of a result that depends on both ranges. */
  private Range with(Range other) {
    Range cause = reason.isEmpty() ? other : this;
    return other.isEmpty()
        ? EMPTY
        : new Range(min, max, cause.reason, cause.basis, isFlawed || other.isFlawed);
  }

  /** A phrase such as "the top bucket is 10, so the value is between 0 and 10". */
  String explanation() {
    return (reason.isEmpty() ? "" : reason + ", so ") + "the value is " + limits();
  }

  String limits() {
    if (isExact()) {
      return "always " + text(min);
    }
    if (max >= Double.MAX_VALUE) {
      return "at least " + text(min);
    }
    return min <= -Double.MAX_VALUE
        ? "at most " + text(max)
        : "between %s and %s".formatted(text(min), text(max));
  }

  static String text(double value) {
    return FloatText.plain(rounded(value));
  }

  /** Removes the noise of floating-point arithmetic. */
  static double rounded(double value) {
    if (Math.abs(value) < 1e-300) {
      return 0;
    }
    return Double.isFinite(value) ? new BigDecimal(value).round(SHOWN_DIGITS).doubleValue() : value;
  }
}

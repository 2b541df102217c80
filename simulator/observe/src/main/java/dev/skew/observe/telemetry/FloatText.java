package dev.skew.observe.telemetry;

import com.fasterxml.jackson.core.io.NumberOutput;
import java.math.BigDecimal;

/** Formats numbers as Go's {@code strconv} does for Prometheus and its exporters. */
public final class FloatText {

  /** Integers below this have no exponent in either form. */
  private static final double PLAIN_BELOW = 1e6;

  private FloatText() {}

  /** Formats an exporter's sample value: {@code 0.25}, {@code 1e+06}, {@code +Inf}. */
  public static String general(double value) {
    return write(value, -4, 6);
  }

  /** Formats a value in a query result: {@code 1000000}, {@code 1e-07}, {@code +Inf}. */
  public static String plain(double value) {
    return write(value, -6, 21);
  }

  /** Formats the value of an alert: {@code 7e+00}, {@code 1.25e-03}, {@code +Inf}. */
  public static String exponential(double value) {
    if (Double.isNaN(value) || Double.isInfinite(value)) {
      return general(value);
    }
    return value == 0
        ? general(value) + "e+00"
        : scientific(digits(value), exponent(digits(value)));
  }

  /**
   * Uses scientific notation outside a range of exponents.
   *
   * @param minExponent the start of the plain range, inclusive
   * @param maxExponent the end of the plain range, exclusive
   */
  private static String write(double value, int minExponent, int maxExponent) {
    if (value == (long) value && value != 0 && Math.abs(value) < PLAIN_BELOW) {
      return Long.toString((long) value);
    }
    if (Double.isNaN(value)) {
      return "NaN";
    }
    if (Double.isInfinite(value)) {
      return value > 0 ? "+Inf" : "-Inf";
    }
    if (value == 0) {
      return 1 / value < 0 ? "-0" : "0";
    }
    BigDecimal digits = digits(value);
    int exponent = exponent(digits);
    return exponent < minExponent || exponent >= maxExponent
        ? scientific(digits, exponent)
        : digits.toPlainString();
  }

  /** Formats a bucket bound as OpenMetrics and Prometheus 3 do: {@code 1.0}, {@code 1e+06}. */
  public static String bound(double value) {
    String text = general(value);
    boolean isInteger = text.chars().allMatch(c -> c == '-' || (c >= '0' && c <= '9'));
    return isInteger ? text + ".0" : text;
  }

  /** Returns the shortest decimal that round-trips a finite number. */
  public static BigDecimal digits(double value) {
    // Before JDK 19, Double.toString sometimes has an extra digit. Jackson has the later algorithm.
    return new BigDecimal(NumberOutput.toString(value, /* useFastWriter= */ true))
        .stripTrailingZeros();
  }

  /** The power of ten of the first digit. */
  public static int exponent(BigDecimal digits) {
    return digits.precision() - digits.scale() - 1;
  }

  /** Formats in scientific notation, with an exponent of at least two digits. */
  public static String scientific(BigDecimal digits, int exponent) {
    return "%s%s%02d"
        .formatted(
            digits.movePointLeft(exponent).toPlainString(),
            exponent < 0 ? "e-" : "e+",
            Math.abs(exponent));
  }
}

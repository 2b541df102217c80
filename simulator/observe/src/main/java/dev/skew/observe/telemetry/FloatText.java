package dev.skew.observe.telemetry;

import com.fasterxml.jackson.core.io.NumberOutput;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;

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
    BigDecimal digits = digits(value);
    return value == 0 ? general(value) + "e+00" : scientific(digits, digits.precision() - 1);
  }

  /**
   * Uses scientific notation outside a range of exponents.
   *
   * @param minExponent the start of the plain range, inclusive
   * @param maxExponent the end of the plain range, exclusive
   */
  public static String write(double value, int minExponent, int maxExponent) {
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
    return plainWithin(digits(value), minExponent, maxExponent);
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
  private static int exponent(BigDecimal digits) {
    return digits.precision() - digits.scale() - 1;
  }

  /** Formats as {@code %f} does in C and Go, which round ties to even. */
  public static String fixed(BigDecimal value, int decimals) {
    return value.setScale(decimals, RoundingMode.HALF_EVEN).toPlainString();
  }

  /** Formats as {@code %e} does, with an exponent of at least two digits. */
  public static String scientific(BigDecimal value, int decimals) {
    BigDecimal rounded = rounded(value, decimals + 1);
    int exponent = exponent(rounded);
    String mantissa = fixed(rounded.movePointLeft(exponent), decimals);
    return String.format(Locale.ROOT, "%se%+03d", mantissa, exponent);
  }

  /** Formats as {@code %g} does: with an exponent if that is below -4, or at least the digits. */
  public static String significant(BigDecimal value, int digits) {
    return plainWithin(rounded(value, digits), -4, digits);
  }

  private static String plainWithin(BigDecimal digits, int minExponent, int maxExponent) {
    int exponent = exponent(digits);
    return exponent < minExponent || exponent >= maxExponent
        ? scientific(digits, digits.precision() - 1)
        : digits.toPlainString();
  }

  private static BigDecimal rounded(BigDecimal value, int digits) {
    return value.round(new MathContext(digits, RoundingMode.HALF_EVEN)).stripTrailingZeros();
  }
}

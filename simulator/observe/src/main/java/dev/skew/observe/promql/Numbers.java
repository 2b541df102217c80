package dev.skew.observe.promql;

import dev.skew.observe.telemetry.FloatText;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.regex.Pattern;

/** Numbers as Go reads and writes them. */
public final class Numbers {

  private static final Pattern HEXADECIMAL = Pattern.compile("0[xX][0-9a-fA-F]+");
  private static final Pattern OCTAL = Pattern.compile("0[0-7]+");
  private static final Pattern DECIMAL =
      Pattern.compile("([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][+-]?[0-9]+)?");

  /** Go lets an underscore follow a digit or the base, and a digit follow it. */
  private static final Pattern BAD_UNDERSCORE =
      Pattern.compile("_$|__|^_|_[^0-9a-fA-F]|[^0-9a-fA-FxX]_");

  private Numbers() {}

  /** Parses an unsigned number; empty if the text is not one. */
  static OptionalDouble parse(String text, boolean allowUnderscores) {
    String plain = text;
    if (text.indexOf('_') >= 0) {
      if (!allowUnderscores || BAD_UNDERSCORE.matcher(text).find()) {
        return OptionalDouble.empty();
      }
      plain = text.replace("_", "");
    }
    return switch (plain.toLowerCase(Locale.ROOT)) {
      case "inf" -> OptionalDouble.of(Double.POSITIVE_INFINITY);
      case "nan" -> OptionalDouble.of(Double.NaN);
      default -> finite(plain);
    };
  }

  /** As in {@code strconv.ParseInt} with base 0, which is tried first, {@code 010} is eight. */
  private static OptionalDouble finite(String text) {
    if (HEXADECIMAL.matcher(text).matches()) {
      return integer(text.substring(2), 16);
    }
    if (OCTAL.matcher(text).matches()) {
      return integer(text, 8);
    }
    return DECIMAL.matcher(text).matches()
        ? OptionalDouble.of(Double.parseDouble(text))
        : OptionalDouble.empty();
  }

  private static OptionalDouble integer(String digits, int radix) {
    try {
      return OptionalDouble.of((double) Long.parseLong(digits, radix));
    } catch (NumberFormatException e) {
      return radix == 8 ? OptionalDouble.of(Double.parseDouble(digits)) : OptionalDouble.empty();
    }
  }

  /** Parses an optionally signed number, as {@code strconv.ParseFloat} does. */
  public static OptionalDouble parseSigned(String text) {
    boolean isSigned = text.startsWith("-") || text.startsWith("+");
    String digits = isSigned ? text.substring(1) : text;
    OptionalDouble value =
        DECIMAL.matcher(digits).matches()
            ? OptionalDouble.of(Double.parseDouble(digits))
            : named(digits);
    return text.startsWith("-") && value.isPresent()
        ? OptionalDouble.of(-value.getAsDouble())
        : value;
  }

  private static OptionalDouble named(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "inf", "infinity" -> OptionalDouble.of(Double.POSITIVE_INFINITY);
      case "nan" -> OptionalDouble.of(Double.NaN);
      default -> OptionalDouble.empty();
    };
  }

  /** Formats the shortest decimal that round-trips, without an exponent. */
  public static String format(double value) {
    return Double.isFinite(value) && value != 0
        ? FloatText.digits(value).toPlainString()
        : FloatText.plain(value);
  }

  /** Formats as Go's {@code %v} does, with an exponent for very large or small values. */
  static String formatShort(double value) {
    return FloatText.write(value, -4, 21);
  }

  /** Formats with six decimals, as {@code %f} does. */
  static String formatFixed(double value) {
    return Double.isNaN(value) || Double.isInfinite(value)
        ? format(value)
        : FloatText.fixed(new BigDecimal(value), 6);
  }
}

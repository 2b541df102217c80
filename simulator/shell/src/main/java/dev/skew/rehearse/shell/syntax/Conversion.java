package dev.skew.rehearse.shell.syntax;

import dev.skew.observe.telemetry.FloatText;
import java.math.BigDecimal;
import java.util.Locale;

/**
 * One conversion of C's printf, as bash and awk share it.
 *
 * @param width negative to align left
 * @param precision negative for none
 */
public record Conversion(String flags, int width, int precision, char letter) {

  public boolean has(char flag) {
    return flags.indexOf(flag) >= 0;
  }

  public String sign(boolean isNegative) {
    if (isNegative) {
      return "-";
    }
    if (has('+')) {
      return "+";
    }
    return has(' ') ? " " : "";
  }

  public int radix() {
    if (letter == 'o') {
      return 8;
    }
    return letter == 'x' || letter == 'X' ? 16 : 10;
  }

  /** The prefix of an unsigned integer, such as {@code 0x} with {@code %#x}. */
  public String radixPrefix(boolean isZero) {
    if (!has('#') || isZero || radix() == 10) {
      return "";
    }
    return radix() == 8 ? "0" : "0x";
  }

  /** Formats {@code %s} or {@code %c}. */
  public String string(String value) {
    int length = letter == 'c' ? 1 : precision;
    return pad(
        "", length >= 0 && length < value.length() ? value.substring(0, length) : value, false);
  }

  /** Formats the digits of an integer, of which the precision is the least number. */
  public String integer(String prefix, String digits) {
    return number(
        prefix, "0".repeat(Math.max(0, precision - digits.length())) + digits, precision < 0);
  }

  /** Formats {@code %f}, {@code %e} or {@code %g}, rounding ties to even. */
  public String decimal(BigDecimal value) {
    int places = precision < 0 ? 6 : precision;
    String digits =
        switch (Character.toLowerCase(letter)) {
          case 'f' -> FloatText.fixed(value.abs(), places);
          case 'e' -> FloatText.scientific(value.abs(), places);
          default -> FloatText.significant(value.abs(), Math.max(1, places));
        };
    return number(sign(value.signum() < 0), digits, /* allowsZeros= */ true);
  }

  /** Pads a number, which is in upper case if the letter is. */
  public String number(String prefix, String digits, boolean allowsZeros) {
    String text = pad(prefix, digits, allowsZeros);
    return Character.isUpperCase(letter) ? text.toUpperCase(Locale.ROOT) : text;
  }

  private String pad(String prefix, String body, boolean allowsZeros) {
    int missing = Math.max(0, Math.abs(width) - prefix.length() - body.length());
    if (has('-') || width < 0) {
      return prefix + body + " ".repeat(missing);
    }
    return has('0') && allowsZeros
        ? prefix + "0".repeat(missing) + body
        : " ".repeat(missing) + prefix + body;
  }
}

package dev.skew.rehearse.shell.text.awk;

import dev.skew.rehearse.shell.text.Budget;
import dev.skew.rehearse.shell.text.ToolException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats as C does: the exact binary value is rounded, with ties to even. */
final class Printf {

  private static final Pattern CONVERSION =
      Pattern.compile("%([-+ #0']*+)(\\*|\\d*+)(?:\\.(\\*|\\d*+))?[lh]*+([diouxXeEfFgGcs%])");

  private static final int MAX_DIGITS = 1_000;

  private final State state;
  private final Iterator<Object> values;

  private Printf(State state, List<Object> values) {
    this.state = state;
    this.values = values.iterator();
  }

  static String format(String format, List<Object> values, State state) {
    Printf printf = new Printf(state, values);
    StringBuilder out = new StringBuilder();
    Matcher conversion = CONVERSION.matcher(format);
    int copied = 0;
    while (conversion.find()) {
      out.append(format, copied, conversion.start()).append(printf.convert(conversion));
      Budget.requireLength(out.length());
      state.budget().spend(5);
      copied = conversion.end();
    }
    return out.append(format, copied, format.length()).toString();
  }

  private Object next() {
    if (!values.hasNext()) {
      throw new ToolException(2, "not enough arguments passed to printf");
    }
    return values.next();
  }

  private int size(String text) {
    double size = Values.number(text.equals("*") ? next() : text);
    Budget.requireLength((long) Math.abs(size));
    return (int) size;
  }

  private String convert(Matcher conversion) {
    char type = conversion.group(4).charAt(0);
    if (type == '%') {
      return "%";
    }
    String flags = conversion.group(1);
    int width = size(conversion.group(2));
    int precision = conversion.group(3) == null ? -1 : size(conversion.group(3));
    boolean isLeft = flags.contains("-") || width < 0;
    Object value = next();
    String sign = "";
    String body;
    if (type == 's' || type == 'c') {
      body = text(type, value, precision);
    } else {
      double number = Values.number(value);
      boolean isInteger = "diouxX".indexOf(type) >= 0;
      body = digits(Character.toLowerCase(type), number, Math.min(precision, MAX_DIGITS));
      sign = sign(type, isInteger && Math.abs(number) < 1 ? 0 : number, flags);
      if (flags.contains("0") && !isLeft && (!isInteger || precision < 0)) {
        body = zeros(body, width - sign.length());
      }
    }
    String text =
        Character.isUpperCase(type) ? (sign + body).toUpperCase(Locale.ROOT) : sign + body;
    String padding = " ".repeat(Math.max(0, Math.abs(width) - text.length()));
    return isLeft ? text + padding : padding + text;
  }

  private String text(char type, Object value, int precision) {
    if (type == 'c' && Values.isNumeric(value)) {
      return String.valueOf((char) Values.number(value));
    }
    String text = state.string(value);
    int maxLength = type == 'c' ? 1 : precision;
    return maxLength >= 0 && maxLength < text.length() ? text.substring(0, maxLength) : text;
  }

  private static String sign(char type, double number, String flags) {
    if ("ouxX".indexOf(type) >= 0) {
      return !flags.contains("#") || number == 0 || type == 'u' ? "" : type == 'o' ? "0" : "0x";
    }
    return number < 0 ? "-" : flags.contains("+") ? "+" : flags.contains(" ") ? " " : "";
  }

  private static String digits(char type, double number, int precision) {
    if (!Double.isFinite(number)) {
      return Double.isNaN(number) ? "nan" : "inf";
    }
    BigDecimal size = new BigDecimal(Math.abs(number));
    int places = precision < 0 ? 6 : precision;
    return switch (type) {
      case 'd', 'i' -> zeros(size.toBigInteger().toString(), precision);
      case 'f' -> size.setScale(places, RoundingMode.HALF_EVEN).toPlainString();
      case 'e' -> scientific(rounded(size, places + 1), places);
      case 'g' -> general(size, Math.max(1, places));
      default -> {
        BigInteger whole = number < 0 ? unsigned((long) number) : size.toBigInteger();
        yield zeros(whole.toString(type == 'x' ? 16 : type == 'o' ? 8 : 10), precision);
      }
    };
  }

  private static BigInteger unsigned(long number) {
    return new BigInteger(Long.toUnsignedString(number));
  }

  private static BigDecimal rounded(BigDecimal size, int digits) {
    return size.round(new MathContext(digits, RoundingMode.HALF_EVEN)).stripTrailingZeros();
  }

  private static int exponent(BigDecimal size) {
    return size.precision() - size.scale() - 1;
  }

  private static String general(BigDecimal size, int digits) {
    BigDecimal value = rounded(size, digits);
    return exponent(value) < -4 || exponent(value) >= digits
        ? scientific(value, value.precision() - 1)
        : value.toPlainString();
  }

  private static String scientific(BigDecimal value, int places) {
    int exponent = exponent(value);
    return value.movePointLeft(exponent).setScale(places, RoundingMode.HALF_EVEN).toPlainString()
        + (exponent < 0 ? "e-" : "e+")
        + zeros(Integer.toString(Math.abs(exponent)), 2);
  }

  private static String zeros(String digits, int length) {
    return "0".repeat(Math.max(0, length - digits.length())) + digits;
  }
}

package dev.skew.rehearse.shell.syntax;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Formats arguments as bash's printf does. */
public final class Printf {

  private static final int MAX_WIDTH = 100_000;
  private static final Pattern CONVERSION =
      Pattern.compile(
          "%([-+ #0']*)(\\*|\\d{1,9})?(?:\\.(\\*|\\d{0,9}))?[hlLjzt]*(.?)", Pattern.DOTALL);

  /**
   * The output of printf.
   *
   * @param errors one line for each bad argument or conversion
   */
  public record Result(String text, String errors) {}

  /** One conversion; a precision of -1 is none. */
  private record Spec(String flags, int width, int precision, char letter) {
    boolean has(char flag) {
      return flags.indexOf(flag) >= 0;
    }
  }

  private final List<String> arguments;
  private final StringBuilder text = new StringBuilder();
  private final StringBuilder errors = new StringBuilder();
  private int next;
  private boolean isDone;

  private Printf(List<String> arguments) {
    this.arguments = arguments;
  }

  /** Applies the format until the arguments are used up or the text is longer than a limit. */
  public static Result format(String format, List<String> arguments, int limit) {
    Printf printf = new Printf(arguments);
    do {
      printf.pass(format, limit);
    } while (printf.next > 0 && printf.next < arguments.size() && !printf.isDone);
    return new Result(printf.text.toString(), printf.errors.toString());
  }

  private void pass(String format, int limit) {
    Matcher conversion = CONVERSION.matcher(format);
    int done = 0;
    while (!isDone && conversion.find()) {
      text.append(Escapes.ansiC(format.substring(done, conversion.start())));
      done = conversion.end();
      int width = size(conversion.group(2), 0);
      int precision = size(conversion.group(3), -1);
      char letter = conversion.group(4).isEmpty() ? ' ' : conversion.group(4).charAt(0);
      convert(
          new Spec(
              conversion.group(1) + (width < 0 ? "-" : ""), Math.abs(width), precision, letter));
      isDone |= text.length() > limit;
    }
    if (!isDone) {
      text.append(Escapes.ansiC(format.substring(done)));
    }
  }

  private int size(@Nullable String typed, int fallback) {
    if (typed == null) {
      return fallback;
    }
    long size = typed.equals("*") ? integer() : Long.parseLong("0" + typed);
    if (size > MAX_WIDTH || size < -MAX_WIDTH) {
      fail("a width or precision is limited to " + MAX_WIDTH);
      return fallback;
    }
    return (int) size;
  }

  private void convert(Spec spec) {
    switch (spec.letter()) {
      case '%' -> text.append('%');
      case 's' -> string(spec, argument());
      case 'c' -> string(new Spec(spec.flags(), spec.width(), 1, 'c'), argument());
      case 'q' -> string(spec, backslashed(argument()));
      case 'b' -> {
        Escapes.Echoed echoed = Escapes.echo(argument());
        string(spec, echoed.text());
        isDone |= echoed.isCut();
      }
      case 'd', 'i', 'u', 'o', 'x', 'X' -> appendInteger(spec, integer());
      case 'f', 'F', 'e', 'E', 'g', 'G' -> appendDecimal(spec, decimal());
      case '(', 'a', 'A', 'Q' -> fail("%" + spec.letter() + " is not supported in Skew");
      case ' ' -> fail("`%': missing format character");
      default -> fail("`" + spec.letter() + "': invalid format character");
    }
  }

  private static String backslashed(String value) {
    return value.isEmpty() || value.contains("\n")
        ? Escapes.quote(value)
        : value.replaceAll("[ \t!\"$&'()*,;<>?\\[\\\\\\]^`{|}]|^[#~]", "\\\\$0");
  }

  private void string(Spec spec, String value) {
    boolean isCut = spec.precision() >= 0 && spec.precision() < value.length();
    pad(spec, "", isCut ? value.substring(0, spec.precision()) : value, false);
  }

  private void appendInteger(Spec spec, long value) {
    boolean isSigned = spec.letter() == 'd' || spec.letter() == 'i';
    int radix = spec.letter() == 'o' ? 8 : spec.letter() == 'x' || spec.letter() == 'X' ? 16 : 10;
    String digits = Long.toUnsignedString(isSigned && value < 0 ? -value : value, radix);
    String prefix = isSigned ? sign(spec, value < 0) : "";
    if (spec.has('#') && value != 0 && radix != 10) {
      prefix = radix == 8 ? "0" : "0" + spec.letter();
    }
    digits = "0".repeat(Math.max(0, spec.precision() - digits.length())) + digits;
    pad(
        spec,
        prefix,
        spec.letter() == 'X' ? digits.toUpperCase(Locale.ROOT) : digits,
        spec.precision() < 0);
  }

  private void appendDecimal(Spec spec, BigDecimal signed) {
    BigDecimal value = signed.abs();
    int precision = spec.precision() < 0 ? 6 : spec.precision();
    String digits =
        switch (Character.toLowerCase(spec.letter())) {
          case 'f' -> value.setScale(precision, RoundingMode.HALF_EVEN).toPlainString();
          case 'e' -> scientific(value, precision);
          default -> shortest(value, Math.max(1, precision));
        };
    boolean isUpper = Character.isUpperCase(spec.letter());
    pad(
        spec,
        sign(spec, signed.signum() < 0),
        isUpper ? digits.toUpperCase(Locale.ROOT) : digits,
        true);
  }

  private static String scientific(BigDecimal value, int precision) {
    BigDecimal rounded = value.round(new MathContext(precision + 1, RoundingMode.HALF_EVEN));
    int exponent = exponent(rounded);
    String mantissa =
        rounded.movePointLeft(exponent).setScale(precision, RoundingMode.HALF_EVEN).toPlainString();
    return String.format(Locale.ROOT, "%se%+03d", mantissa, exponent);
  }

  private static String shortest(BigDecimal value, int precision) {
    BigDecimal rounded =
        value.round(new MathContext(precision, RoundingMode.HALF_EVEN)).stripTrailingZeros();
    int exponent = exponent(rounded);
    return exponent < -4 || exponent >= precision
        ? scientific(rounded, rounded.precision() - 1)
        : rounded.toPlainString();
  }

  private static int exponent(BigDecimal value) {
    return value.signum() == 0 ? 0 : value.precision() - value.scale() - 1;
  }

  private static String sign(Spec spec, boolean isNegative) {
    return isNegative ? "-" : spec.has('+') ? "+" : spec.has(' ') ? " " : "";
  }

  private void pad(Spec spec, String prefix, String body, boolean allowsZeros) {
    int missing = Math.max(0, spec.width() - prefix.length() - body.length());
    if (spec.has('-')) {
      text.append(prefix).append(body).append(" ".repeat(missing));
    } else if (spec.has('0') && allowsZeros) {
      text.append(prefix).append("0".repeat(missing)).append(body);
    } else {
      text.append(" ".repeat(missing)).append(prefix).append(body);
    }
  }

  private String argument() {
    return next++ < arguments.size() ? arguments.get(next - 1) : "";
  }

  private long integer() {
    String typed = argument().stripLeading();
    if (typed.matches("['\"].+")) {
      return typed.codePointAt(1);
    }
    String number = prefix(typed, "[-+]?(?:0[xX]\\p{XDigit}{1,30}|0[0-7]{0,30}|\\d{1,30})");
    String digits = number.replaceFirst("^[-+]?(0[xX])?", "");
    int radix = number.matches(".*[xX].*") ? 16 : digits.startsWith("0") ? 8 : 10;
    BigInteger value = new BigInteger(digits, radix);
    value = number.startsWith("-") ? value.negate() : value;
    if (value.bitLength() > Long.SIZE) {
      errors.append("bash: printf: ").append(typed).append(": Numerical result out of range\n");
      return value.signum() < 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
    }
    return value.longValue();
  }

  /**
   * The argument as the nearest long double, whose 64 binary digits decide how a tie is rounded.
   */
  private BigDecimal decimal() {
    BigDecimal exact =
        new BigDecimal(
            prefix(
                argument().stripLeading(),
                "[-+]?(?:\\d{1,99}(?:\\.\\d{0,99})?|\\.\\d{1,99})(?:[eE][-+]?\\d{1,3})?"));
    int shift = 4_000;
    BigDecimal unit = new BigDecimal(BigInteger.ONE.shiftLeft(shift));
    BigInteger scaled = exact.abs().multiply(unit).toBigInteger();
    int excess = Math.max(1, scaled.bitLength() - Long.SIZE);
    BigInteger rounded =
        scaled.add(BigInteger.ONE.shiftLeft(excess - 1)).shiftRight(excess).shiftLeft(excess);
    BigDecimal nearest = new BigDecimal(rounded).divide(unit, new MathContext(80));
    return exact.signum() == 0 ? BigDecimal.ZERO : exact.signum() < 0 ? nearest.negate() : nearest;
  }

  /** The number at the start of an argument, with an error if more follows. */
  private String prefix(String typed, String form) {
    Matcher number = Pattern.compile(form).matcher(typed);
    String found = number.lookingAt() ? number.group() : "";
    if (found.length() < typed.length()) {
      errors.append("bash: printf: ").append(typed).append(": invalid number\n");
    }
    return found.isEmpty() ? "0" : found;
  }

  private void fail(String message) {
    errors.append("bash: printf: ").append(message).append('\n');
    isDone = true;
  }
}

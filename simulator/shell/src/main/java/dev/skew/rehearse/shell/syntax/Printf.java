package dev.skew.rehearse.shell.syntax;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.List;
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
      text.append(convert(new Conversion(conversion.group(1), width, precision, letter)));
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

  private String convert(Conversion spec) {
    return switch (spec.letter()) {
      case '%' -> "%";
      case 's', 'c' -> spec.string(argument());
      case 'q' -> spec.string(backslashed(argument()));
      case 'b' -> {
        Escapes.Echoed echoed = Escapes.echo(argument());
        isDone |= echoed.isCut();
        yield spec.string(echoed.text());
      }
      case 'd', 'i' -> {
        long value = integer();
        yield spec.integer(spec.sign(value < 0), BigInteger.valueOf(value).abs().toString());
      }
      case 'u', 'o', 'x', 'X' -> {
        long value = integer();
        yield spec.integer(
            spec.radixPrefix(value == 0), Long.toUnsignedString(value, spec.radix()));
      }
      case 'f', 'F', 'e', 'E', 'g', 'G' -> spec.decimal(decimal());
      case '(', 'a', 'A', 'Q' -> fail("%" + spec.letter() + " is not supported in Skew");
      case ' ' -> fail("`%': missing format character");
      default -> fail("`" + spec.letter() + "': invalid format character");
    };
  }

  private static String backslashed(String value) {
    return value.isEmpty() || value.contains("\n")
        ? Escapes.quote(value)
        : value.replaceAll("[ \t!\"$&'()*,;<>?\\[\\\\\\]^`{|}]|^[#~]", "\\\\$0");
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
    int radix;
    if (number.matches(".*[xX].*")) {
      radix = 16;
    } else if (digits.startsWith("0")) {
      radix = 8;
    } else {
      radix = 10;
    }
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
    if (exact.signum() == 0) {
      return BigDecimal.ZERO;
    }
    return exact.signum() < 0 ? nearest.negate() : nearest;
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

  /** Ends the output with an error, and returns no text. */
  private String fail(String message) {
    errors.append("bash: printf: ").append(message).append('\n');
    isDone = true;
    return "";
  }
}

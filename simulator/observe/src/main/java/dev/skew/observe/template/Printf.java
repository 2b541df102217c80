package dev.skew.observe.template;

import dev.skew.observe.promql.Quotes;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Go's {@code fmt.Sprintf}, which reports mismatched arguments inside the output. */
final class Printf {

  private static final int MAX_WIDTH = 1000;

  private static final Pattern DIRECTIVE =
      Pattern.compile(
          "%(?<flags>[-+# 0]*)(?<width>\\d{0,4})(?:\\.(?<precision>\\d{0,3}))?(?<verb>.)?");

  private Printf() {}

  static String format(String format, List<Object> arguments) {
    StringBuilder text = new StringBuilder();
    Matcher directive = DIRECTIVE.matcher(format);
    int next = 0;
    int position = 0;
    while (directive.find()) {
      text.append(format, position, directive.start());
      position = directive.end();
      String verb = directive.group("verb");
      if (verb == null) {
        text.append("%!(NOVERB)");
      } else if (verb.equals("%")) {
        text.append('%');
      } else if (next == arguments.size()) {
        text.append("%!").append(verb).append("(MISSING)");
      } else {
        text.append(formatDirective(directive, verb.charAt(0), arguments.get(next++)));
      }
    }
    text.append(format, position, format.length());
    if (next < arguments.size()) {
      text.append("%!(EXTRA ");
      for (int i = next; i < arguments.size(); i++) {
        text.append(i == next ? "" : ", ").append(typed(arguments.get(i)));
      }
      text.append(')');
    }
    return text.toString();
  }

  private static String typed(Object value) {
    return value == GoNil.NIL ? "<nil>" : GoFormat.typeOf(value) + "=" + GoFormat.print(value);
  }

  private static String formatDirective(Matcher directive, char verb, Object value) {
    String precision = directive.group("precision");
    int digits = digitsOf(precision);
    String formatted = formatValue(verb, digits, value);
    if (formatted == null) {
      return "%!" + verb + "(" + typed(value) + ")";
    }
    String flags = directive.group("flags");
    boolean isNumber = value instanceof Long || value instanceof Double;
    if (isNumber
        && verb != 'c'
        && verb != 'q'
        && !formatted.startsWith("-")
        && !formatted.startsWith("+")) {
      formatted = positiveSign(flags) + formatted;
    }
    String width = directive.group("width");
    return padded(formatted, flags, width.isEmpty() ? 0 : Integer.parseInt(width), isNumber);
  }

  private static int digitsOf(@Nullable String precision) {
    if (precision == null) {
      return -1;
    }
    return precision.isEmpty() ? 0 : Integer.parseInt(precision);
  }

  private static String positiveSign(String flags) {
    if (flags.contains("+")) {
      return "+";
    }
    return flags.contains(" ") ? " " : "";
  }

  private static String padded(String formatted, String flags, int width, boolean isNumber) {
    int missing = Math.min(width, MAX_WIDTH) - formatted.codePointCount(0, formatted.length());
    if (missing <= 0) {
      return formatted;
    }
    if (flags.contains("-")) {
      return formatted + " ".repeat(missing);
    }
    if (!flags.contains("0") || formatted.endsWith("Inf") || formatted.endsWith("NaN")) {
      return " ".repeat(missing) + formatted;
    }
    boolean isSigned = isNumber && "+- ".indexOf(formatted.charAt(0)) >= 0;
    int digits = isSigned ? 1 : 0;
    return formatted.substring(0, digits) + "0".repeat(missing) + formatted.substring(digits);
  }

  /** Formats a value for a verb, or returns null if the verb does not apply to its type. */
  private static @Nullable String formatValue(char verb, int precision, Object value) {
    if (verb == 'v') {
      return value instanceof Double number
          ? GoFormat.number(number, 'g', precision)
          : GoFormat.print(value);
    }
    if (verb == 'T') {
      return GoFormat.typeOf(value);
    }
    if (value instanceof Double number) {
      return floatingPoint(verb, precision, number);
    }
    if (value instanceof Long number) {
      return integer(verb, number);
    }
    if (value instanceof String text) {
      return text(verb, precision, text);
    }
    if (value instanceof Boolean) {
      return verb == 't' ? value.toString() : null;
    }
    return verb == 's' && value != GoNil.NIL ? GoFormat.print(value) : null;
  }

  private static @Nullable String floatingPoint(char verb, int precision, double value) {
    return switch (verb) {
      case 'f', 'F' -> GoFormat.number(value, 'f', precision < 0 ? 6 : precision);
      case 'e' -> GoFormat.number(value, 'e', precision < 0 ? 6 : precision);
      case 'E' ->
          GoFormat.number(value, 'e', precision < 0 ? 6 : precision).toUpperCase(Locale.ROOT);
      case 'g' -> GoFormat.number(value, 'g', precision);
      case 'G' -> GoFormat.number(value, 'g', precision).toUpperCase(Locale.ROOT);
      default -> null;
    };
  }

  private static @Nullable String integer(char verb, long value) {
    return switch (verb) {
      case 'd' -> Long.toString(value);
      case 'x' -> Long.toString(value, 16);
      case 'X' -> Long.toString(value, 16).toUpperCase(Locale.ROOT);
      case 'o' -> Long.toString(value, 8);
      case 'b' -> Long.toString(value, 2);
      case 'c' -> Character.toString(codePoint(value));
      case 'q' -> "'" + Character.toString(codePoint(value)) + "'";
      default -> null;
    };
  }

  private static int codePoint(long value) {
    return value >= 0 && value <= Character.MAX_CODE_POINT ? (int) value : 0xfffd;
  }

  private static @Nullable String text(char verb, int precision, String value) {
    boolean isTruncated = precision >= 0 && precision < value.codePointCount(0, value.length());
    String text = isTruncated ? value.substring(0, value.offsetByCodePoints(0, precision)) : value;
    return switch (verb) {
      case 's' -> text;
      case 'q' -> Quotes.quote(text);
      case 'x' -> HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
      case 'X' -> HexFormat.of().withUpperCase().formatHex(text.getBytes(StandardCharsets.UTF_8));
      default -> null;
    };
  }
}

package dev.skew.observe.template;

import dev.skew.observe.promql.Numbers;
import dev.skew.observe.promql.Quotes;
import java.util.OptionalDouble;
import java.util.regex.Pattern;

/** Parses Go's number, character and string literals. */
final class GoLiterals {

  private static final Pattern INTEGER =
      Pattern.compile("[+-]?(0[xX][0-9a-fA-F]+|0[oO]?[0-7]+|0[bB][01]+|[0-9]+)");

  private GoLiterals() {}

  static String string(String quoted) {
    String body = quoted.substring(1, quoted.length() - 1);
    return quoted.startsWith("`") ? body : Quotes.unescape(body, quoted.charAt(0));
  }

  /** Returns a {@code Long} for an integer or character, and otherwise a {@code Double}. */
  static Object number(TemplateToken token) {
    if (token.kind() == TemplateToken.Kind.CHARACTER) {
      return character(token);
    }
    String plain = token.text().replace("_", "");
    if (INTEGER.matcher(plain).matches()) {
      try {
        return integer(plain);
      } catch (NumberFormatException e) {
        throw badNumber(token);
      }
    }
    OptionalDouble value = Numbers.parseSigned(plain);
    if (value.isEmpty()) {
      throw badNumber(token);
    }
    return value.getAsDouble();
  }

  /** Braces in single quotes are an escape of Jinja, which never reaches Go. */
  private static Long character(TemplateToken token) {
    String text = token.text();
    String body = text.substring(1, text.length() - 1);
    if (body.codePointCount(0, body.length()) > 1 && !body.matches(".*[\\\\{}].*")) {
      throw new TemplateException(token.offset(), "malformed character constant: " + text);
    }
    return (long) string(text).codePointAt(0);
  }

  private static Long integer(String text) {
    String sign = text.startsWith("-") ? "-" : "";
    String digits = text.startsWith("-") || text.startsWith("+") ? text.substring(1) : text;
    String prefix = digits.length() > 2 ? digits.substring(0, 2) : "";
    return switch (prefix) {
      case "0x", "0X" -> Long.parseLong(sign + digits.substring(2), 16);
      case "0b", "0B" -> Long.parseLong(sign + digits.substring(2), 2);
      case "0o", "0O" -> Long.parseLong(sign + digits.substring(2), 8);
      default -> Long.parseLong(sign + digits, digits.startsWith("0") ? 8 : 10);
    };
  }

  private static TemplateException badNumber(TemplateToken token) {
    return new TemplateException(
        token.offset(), "bad number syntax: " + Quotes.quote(token.text()));
  }
}

package dev.skew.kernel.text;

import java.util.regex.Pattern;

/** Writes arbitrary text on one line of a YAML file, for parsers of YAML 1.1 and 1.2. */
public final class YamlText {

  /** Line breaks of either version, and characters that YAML does not allow unescaped. */
  private static final Pattern UNPRINTABLE =
      Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\x{FEFF}\\x{FFFE}\\x{FFFF}]");

  private static final Pattern NEEDS_QUOTES =
      Pattern.compile("^(?![A-Za-z_(])|: | #|[: ]$|^(?i:null|true|false|yes|no|on|off|y|n)$");

  private YamlText() {}

  /** A string value of a block mapping, without quotes if it needs none. */
  public static String blockValue(String text) {
    return NEEDS_QUOTES.matcher(text).find() || UNPRINTABLE.matcher(text).find()
        ? quoted(text)
        : text;
  }

  /** A string scalar, in single quotes unless it needs escape sequences. */
  public static String quoted(String text) {
    if (!UNPRINTABLE.matcher(text).find()) {
      return "'" + text.replace("'", "''") + "'";
    }
    String escaped = text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    return '"'
        + UNPRINTABLE
            .matcher(escaped)
            .replaceAll(match -> "\\\\u%04x".formatted((int) match.group().charAt(0)))
        + '"';
  }

  /** A comment line, including its line break. */
  public static String comment(String text) {
    return "# " + UNPRINTABLE.matcher(text).replaceAll(" ") + "\n";
  }
}

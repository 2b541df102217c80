package dev.skew.monitoring.evidence;

import java.util.List;
import java.util.regex.Pattern;

/** Recognizes text that a template engine or a deployment script still has to fill in. */
public final class Placeholders {
  /**
   * Matches a variable, as in {@code ${HOST}}, {@code $HOST}, {@code $(HOST)}, {@code __HOST__} and
   * {@code <HOST>}.
   */
  private static final Pattern VARIABLE =
      Pattern.compile(
          "[$%#]\\{[A-Za-z_]|\\$\\(?[A-Z][A-Z_]|__[A-Z][A-Z0-9_]{0,80}__|@[A-Z_]{2,80}@|(?<![?P])<[A-Z][A-Z_-]{1,80}>");

  /** Most texts have none of these, which saves the search. */
  private static final List<String> MARKERS = List.of("$", "%", "#{", "__", "@", "<");

  private Placeholders() {}

  public static boolean areIn(String text) {
    return text.contains("{{") || hasVariables(text);
  }

  /** Ignores double braces, which are also the syntax of the templates in alerts and receivers. */
  public static boolean hasVariables(String text) {
    boolean hasMarker = false;
    for (String marker : MARKERS) {
      hasMarker |= text.contains(marker);
    }
    return hasMarker
        && (text.contains("{%") || text.contains("<%") || VARIABLE.matcher(text).find());
  }

  /** Whether a value is set, and is final. */
  public static boolean isLiteral(String text) {
    return !text.isEmpty() && !areIn(text);
  }
}

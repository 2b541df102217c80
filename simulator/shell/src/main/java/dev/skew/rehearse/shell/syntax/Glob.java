package dev.skew.rehearse.shell.syntax;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

/**
 * A shell pattern, matched in linear time.
 *
 * @param pattern the pattern, in which a backslash quotes the next character
 */
public record Glob(String pattern) {

  /** The longest pattern that is compiled; a longer one is compared as text. */
  private static final int MAX_LENGTH = 1_000;

  /** A pattern or regular expression that matches only this text. */
  public static String escape(String text) {
    StringBuilder escaped = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      escaped.append("\\*?[]^$.|+(){}!-".indexOf(c) >= 0 ? "\\" : "").append(c);
    }
    return escaped.toString();
  }

  public boolean hasWildcards() {
    for (int i = 0; i < pattern.length(); i += pattern.charAt(i) == '\\' ? 2 : 1) {
      char c = pattern.charAt(i);
      if (c == '*' || c == '?' || (c == '[' && bracketEnd(i) > 0)) {
        return pattern.length() <= MAX_LENGTH;
      }
    }
    return false;
  }

  /** The pattern without its backslashes. */
  public String text() {
    return pattern.replaceAll("(?s)\\\\(.)", "$1");
  }

  public boolean matches(String text) {
    return hasWildcards() ? compile("", true, "").matches(text) : text().equals(text);
  }

  /** <code>${text#pattern}</code> and <code>${text##pattern}</code>. */
  public String removePrefix(String text, boolean isLongest) {
    Matcher matcher = compile("^", isLongest, "").matcher(text);
    return matcher.find() ? text.substring(matcher.end()) : text;
  }

  /** <code>${text%pattern}</code> and <code>${text%%pattern}</code>. */
  public String removeSuffix(String text, boolean isLongest) {
    Matcher matcher = compile(isLongest ? "^(.*?)" : "^(.*)", true, "$").matcher(text);
    return matcher.find() ? text.substring(0, matcher.end(1)) : text;
  }

  /**
   * Replaces matches, and stops early once the result is longer than a limit.
   *
   * @param operator {@code /} for the first, {@code //} for all, {@code /#} or {@code /%} for one
   *     at an end
   */
  public String replace(String text, String operator, String replacement, int limit) {
    if (pattern.isEmpty() && operator.matches("//?")) {
      return text;
    }
    Matcher matcher =
        compile(operator.equals("/#") ? "^" : "", true, operator.equals("/%") ? "$" : "")
            .matcher(text);
    StringBuilder result = new StringBuilder();
    int done = 0;
    while (result.length() <= limit && matcher.find()) {
      result.append(text, done, matcher.start()).append(replacement);
      done = matcher.end();
      if (!operator.equals("//") || done == text.length()) {
        break;
      }
    }
    return result.append(text, done, text.length()).toString();
  }

  private Pattern compile(String before, boolean isGreedy, String after) {
    try {
      String body = hasWildcards() ? regex(isGreedy) : Pattern.quote(text());
      return Pattern.compile(before + body + after, Pattern.DOTALL);
    } catch (PatternSyntaxException e) {
      // A bracket expression such as [z-a] matches nothing.
      return Pattern.compile("(a)^");
    }
  }

  private String regex(boolean isGreedy) {
    StringBuilder regex = new StringBuilder();
    int i = 0;
    while (i < pattern.length()) {
      int end = pattern.charAt(i) == '[' ? bracketEnd(i) : -1;
      char c = pattern.charAt(i++);
      if (end > 0) {
        String set =
            pattern.substring(i, end).replaceFirst("^!", "^").replaceAll("\\\\(\\w)", "$1");
        regex.append('[').append(set).append(']');
        i = end + 1;
      } else if (c == '*') {
        regex.append(isGreedy ? ".*" : ".*?");
      } else if (c == '?') {
        regex.append('.');
      } else {
        regex.append(
            escape(String.valueOf(c == '\\' && i < pattern.length() ? pattern.charAt(i++) : c)));
      }
    }
    return regex.toString();
  }

  private int bracketEnd(int open) {
    int i = open + 1;
    i += pattern.startsWith("!", i) || pattern.startsWith("^", i) ? 1 : 0;
    i += pattern.startsWith("]", i) ? 1 : 0;
    while (i < Math.min(pattern.length(), MAX_LENGTH) && pattern.charAt(i) != ']') {
      int classEnd = pattern.startsWith("[:", i) ? pattern.indexOf(":]", i + 2) : -1;
      i = classEnd > 0 ? classEnd + 2 : i + (pattern.charAt(i) == '\\' ? 2 : 1);
    }
    return pattern.startsWith("]", i) ? i : -1;
  }
}

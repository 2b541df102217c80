package dev.skew.rehearse.shell.syntax;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Backslash escapes, and quoting that the parser reads back. */
public final class Escapes {

  private static final String LETTERS = "abeEfnrtv\\";
  private static final String MEANINGS = "\007\b\033\033\f\n\r\t\013\\";
  private static final String NUMERIC = "x\\p{XDigit}{1,2}|u\\p{XDigit}{1,4}|U\\p{XDigit}{1,8}";
  private static final Pattern ANSI_C =
      Pattern.compile("\\\\([0-7]{1,3}|" + NUMERIC + "|[abeEfnrtv\\\\'\"?])");
  private static final Pattern ECHO =
      Pattern.compile("\\\\(0[0-7]{0,3}|" + NUMERIC + "|[abceEfnrtv\\\\])");

  /**
   * Text with its escapes replaced.
   *
   * @param isCut whether {@code \c} ended it, which also ends all further output
   */
  public record Echoed(String text, boolean isCut) {}

  private Escapes() {}

  /** Replaces escapes as in {@code $'...'} and in the format of printf. */
  public static String ansiC(String text) {
    return replace(ANSI_C, text).text();
  }

  /** Replaces escapes as in {@code echo -e}. */
  public static Echoed echo(String text) {
    return replace(ECHO, text);
  }

  private static Echoed replace(Pattern escapes, String text) {
    StringBuilder result = new StringBuilder();
    Matcher escape = escapes.matcher(text);
    int done = 0;
    while (escape.find()) {
      result.append(text, done, escape.start());
      if (escape.group(1).equals("c")) {
        return new Echoed(result.toString(), /* isCut= */ true);
      }
      result.appendCodePoint(meaning(escape.group(1)));
      done = escape.end();
    }
    return new Echoed(result.append(text, done, text.length()).toString(), /* isCut= */ false);
  }

  private static int meaning(String escape) {
    char first = escape.charAt(0);
    if (Character.isDigit(first)) {
      return Integer.parseInt(escape, 8) & 0xff;
    }
    if (escape.length() > 1) {
      long code = Long.parseLong(escape.substring(1), 16);
      return code > Character.MAX_CODE_POINT ? '?' : (int) code;
    }
    return LETTERS.indexOf(first) < 0 ? first : MEANINGS.charAt(LETTERS.indexOf(first));
  }

  /** A word that the shell reads as this text; in single quotes if it needs them. */
  public static String quote(String text) {
    return text.matches("[\\w@%+=:,./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}

package dev.skew.rehearse.shell.text;

/** C-style backslash escapes. */
public final class Escapes {

  private static final String LETTERS = "abfnrtv";
  private static final String CONTROLS = "\007\b\f\n\r\t\013";

  private Escapes() {}

  /** What a character means after a backslash; most mean themselves. */
  public static int control(int letter) {
    int index = LETTERS.indexOf(letter);
    return index < 0 ? letter : CONTROLS.charAt(index);
  }

  /** Expands letters, octal numbers, quotes and backslashes. Other escapes stay as they are. */
  public static String expand(String text) {
    StringBuilder out = new StringBuilder();
    int at = 0;
    while (at < text.length()) {
      char c = text.charAt(at++);
      if (c != '\\' || at == text.length()) {
        out.append(c);
        continue;
      }
      int end = at;
      while (end < Math.min(text.length(), at + 3) && Character.digit(text.charAt(end), 8) >= 0) {
        end++;
      }
      if (end > at) {
        out.append((char) Integer.parseInt(text, at, end, 8));
        at = end;
      } else if ((LETTERS + "\\\"/").indexOf(text.charAt(at)) >= 0) {
        out.append((char) control(text.charAt(at++)));
      } else {
        out.append(c);
      }
    }
    return out.toString();
  }
}

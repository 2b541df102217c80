package dev.skew.kernel.text;

import java.util.List;

/** Lets a test look for a sentence wherever a report has broken it. */
public final class WrappedText {

  private WrappedText() {}

  /** Joins each line to the one before if it is indented further, and had no room there. */
  public static String joined(String text) {
    List<String> lines = List.of(text.split("\n", -1));
    StringBuilder joined = new StringBuilder(lines.get(0));
    int indent = indent(lines.get(0));
    for (int i = 1; i < lines.size(); i++) {
      String line = lines.get(i);
      String firstWord = LineWrap.lines(line.strip(), 0, 0).get(0);
      if (indent(line) > indent
          && lines.get(i - 1).length() + firstWord.length() >= LineWrap.COLUMNS) {
        joined.append(' ').append(line.strip());
      } else {
        joined.append('\n').append(line);
        indent = indent(line);
      }
    }
    return joined.toString();
  }

  private static int indent(String line) {
    return line.length() - line.stripLeading().length();
  }
}

package dev.skew.rehearse.incident.draft;

import java.util.regex.Pattern;

/** Writes YAML in which a user's text cannot end a comment or a string. */
final class YamlWriter {

  private static final int WIDTH = 100;
  private static final Pattern PLAIN =
      Pattern.compile("[a-z][\\w +%/.,=-]*(:[\\w/][\\w +%/.,=-]*){0,9}");
  private static final Pattern SPACES = Pattern.compile("[\\p{C}\\p{Z}]+");

  private final StringBuilder text = new StringBuilder();

  /** On one line, without control and format characters, and at most this long. */
  static String oneLine(String text, int limit) {
    String line =
        SPACES
            .matcher(text.substring(0, Math.min(text.length(), 4 * limit)))
            .replaceAll(" ")
            .strip();
    if (line.length() <= limit) {
      return line;
    }
    int end = Character.isLowSurrogate(line.charAt(limit - 3)) ? limit - 4 : limit - 3;
    return line.substring(0, end) + "...";
  }

  static String quote(String text, int limit) {
    return '"' + oneLine(text, limit).replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  static String command(String command) {
    return PLAIN.matcher(command).matches() ? command : quote(command, 4_096);
  }

  /** The text must be valid YAML. */
  YamlWriter line(String line) {
    text.append(line).append('\n');
    return this;
  }

  /** Wraps at spaces. */
  YamlWriter comment(String indent, String comment) {
    String rest = oneLine(comment, 1_000);
    String prefix = indent + "# ";
    while (prefix.length() + rest.length() > WIDTH
        && rest.lastIndexOf(' ', WIDTH - prefix.length()) > 0) {
      int space = rest.lastIndexOf(' ', WIDTH - prefix.length());
      line(prefix + rest.substring(0, space));
      rest = rest.substring(space + 1);
      prefix = indent + "#   ";
    }
    return line((prefix + rest).stripTrailing());
  }

  int length() {
    return text.length();
  }

  @Override
  public String toString() {
    return text.toString();
  }
}

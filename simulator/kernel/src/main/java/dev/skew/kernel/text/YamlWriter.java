package dev.skew.kernel.text;

import java.util.regex.Pattern;

/** Writes a YAML document in block style, in which no text can end a comment or a string. */
public final class YamlWriter extends YamlEntries<YamlWriter> {

  private static final int WIDTH = 100;
  private static final Pattern SPACES = Pattern.compile("[\\p{C}\\p{Z}]+");

  private final StringBuilder text = new StringBuilder();
  private String indent = "";

  /** Whether the next entry is the first of a list item. */
  private boolean startsItem;

  /**
   * Puts a text on one line, without control and format characters, and shortens it to the limit.
   */
  public static String oneLine(String text, int limit) {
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

  @Override
  YamlWriter add(String key, String source) {
    return line(scalar(key) + ": " + source);
  }

  /** Starts a nested mapping or list, which lasts until {@link #end}. */
  public YamlWriter begin(String key) {
    line(scalar(key) + ":");
    indent += "  ";
    return this;
  }

  public YamlWriter put(String key, YamlBlock block) {
    block.writeTo(begin(key));
    return end();
  }

  /** Starts a list item that is a mapping, which lasts until {@link #end}. */
  public YamlWriter beginItem() {
    indent += "  ";
    startsItem = true;
    return this;
  }

  public YamlWriter end() {
    indent = indent.substring(2);
    return this;
  }

  public YamlWriter item(YamlFlow mapping) {
    return line("- " + mapping);
  }

  /** A list item that is a string. */
  public YamlWriter item(String text) {
    return line("- " + scalar(text));
  }

  /** Makes the key that has just begun an empty list. Only comments can follow until its end. */
  public YamlWriter emptyList() {
    text.insert(text.length() - 1, " []");
    return this;
  }

  /** Copies lines that are already YAML, at the current indentation. */
  public YamlWriter source(String yaml) {
    for (String each : yaml.stripTrailing().split("\n", -1)) {
      line(each);
    }
    return this;
  }

  public YamlWriter blankLine() {
    text.append('\n');
    return this;
  }

  /** A comment on lines of its own, wrapped at spaces. */
  public YamlWriter comment(String comment) {
    String rest = oneLine(comment, 1_000);
    String prefix = indent + "# ";
    while (prefix.length() + rest.length() > WIDTH
        && rest.lastIndexOf(' ', WIDTH - prefix.length()) > 0) {
      int space = rest.lastIndexOf(' ', WIDTH - prefix.length());
      text.append(prefix).append(rest, 0, space).append('\n');
      rest = rest.substring(space + 1);
      prefix = indent + "#   ";
    }
    text.append((prefix + rest).stripTrailing()).append('\n');
    return this;
  }

  /** A comment at the end of the last line. */
  public YamlWriter remark(String comment) {
    text.setCharAt(text.length() - 1, ' ');
    text.append(YamlText.comment(comment));
    return this;
  }

  YamlWriter line(String line) {
    text.append(startsItem ? indent.substring(2) + "- " : indent).append(line).append('\n');
    startsItem = false;
    return this;
  }

  public int length() {
    return text.length();
  }

  @Override
  public String toString() {
    return text.toString();
  }
}

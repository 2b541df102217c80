package dev.skew.runs.document;

import dev.skew.kernel.text.ControlCharacters;
import java.util.regex.Pattern;

/** Writes arbitrary text inside a line of CommonMark or GitHub Flavored Markdown. */
final class MarkdownText {

  /** Inline markup, bare URLs, and underscores that are not inside a word. */
  private static final Pattern MARKUP =
      Pattern.compile(
          "[\\\\`*\\[\\]<>&|~#$@]|:(?=//)|(?<=(?i:www))\\.|(?<!\\p{Alnum})_|_(?!\\p{Alnum})");

  private static final Pattern BACKTICKS = Pattern.compile("`+");

  private MarkdownText() {}

  /** Escapes a text for any position but the start of a line. Control characters become spaces. */
  static String escape(String text) {
    return MARKUP.matcher(ControlCharacters.toSpaces(text)).replaceAll("\\\\$0");
  }

  /** A code span outside a table. Its delimiter is longer than any run of backticks in it. */
  static String code(String text) {
    String content = ControlCharacters.toSpaces(text).strip();
    String delimiter = delimiter(content, 1);
    String padding = content.isEmpty() || content.contains("`") ? " " : "";
    return delimiter + padding + content + padding + delimiter;
  }

  /** A run of backticks that is longer than any in the content. */
  static String delimiter(String content, int minLength) {
    return "`"
        .repeat(
            BACKTICKS
                .matcher(content)
                .results()
                .mapToInt(each -> each.group().length() + 1)
                .reduce(minLength, Math::max));
  }
}

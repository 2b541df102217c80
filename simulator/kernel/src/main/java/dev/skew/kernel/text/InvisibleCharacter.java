package dev.skew.kernel.text;

import java.util.Comparator;
import java.util.Iterator;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A character that an editor shows as a space or not at all, but that YAML does not treat as white
 * space. Text that is pasted from a web page or a chat often has some.
 *
 * @param line the line, counted from 1
 * @param column the column, counted from 1
 * @param isBesideSyntax whether it is in the indentation, or follows punctuation such as a colon
 */
record InvisibleCharacter(int line, int column, int codePoint, boolean isBesideSyntax) {

  private static final String SPACE = "[\\p{Z}&&[^ ]]";
  private static final String ZERO_WIDTH = "[\\p{Cf}\\p{Cc}&&[^\\t\\r\\n]]";

  /** After a character outside ASCII, it is probably part of a word or an emoji. */
  private static final Pattern STRAY =
      Pattern.compile("(?<![^\\x00-\\x7F])(?:" + SPACE + "|" + ZERO_WIDTH + ")");

  private static final String PUNCTUATION = ":-,\"'[]{}|>";

  /**
   * The first one of each line, by line number. Comments and a leading byte order mark are
   * harmless.
   */
  static NavigableMap<Integer, InvisibleCharacter> byLine(String text) {
    NavigableMap<Integer, InvisibleCharacter> found = new TreeMap<>();
    Iterator<String> lines = text.substring(text.startsWith("\uFEFF") ? 1 : 0).lines().iterator();
    for (int number = 1; lines.hasNext(); number++) {
      firstIn(lines.next(), number).ifPresent(each -> found.put(each.line, each));
    }
    return found;
  }

  private static Optional<InvisibleCharacter> firstIn(String line, int number) {
    Matcher match = STRAY.matcher(line);
    if (!match.find()) {
      return Optional.empty();
    }
    String before = line.substring(0, match.start()).strip();
    if (before.startsWith("#") || before.contains(" #")) {
      return Optional.empty();
    }
    return Optional.of(
        new InvisibleCharacter(
            number,
            line.codePointCount(0, match.start()) + 1,
            line.codePointAt(match.start()),
            before.isEmpty() || PUNCTUATION.indexOf(before.charAt(before.length() - 1)) >= 0));
  }

  /**
   * The one that most likely causes a syntax error in a line. A parser often fails only further
   * down.
   */
  static Optional<InvisibleCharacter> suspectFor(String text, int line) {
    return byLine(text).headMap(line, true).values().stream()
        .max(
            Comparator.comparing(InvisibleCharacter::isBesideSyntax)
                .thenComparingInt(InvisibleCharacter::line));
  }

  /** The text that the user sees. */
  static String asDisplayed(String text) {
    return text.replaceAll(SPACE, " ").replaceAll(ZERO_WIDTH, "");
  }

  /** The name of a character, such as {@code U+00A0 (no-break space)}. */
  private static String nameOf(int codePoint) {
    String name = Objects.requireNonNullElse(Character.getName(codePoint), "unassigned");
    return "U+%04X (%s)".formatted(codePoint, name.toLowerCase(Locale.ROOT));
  }

  /** The end of a message about its line. */
  String hint() {
    return "; column %d has the invisible character %s, so %s"
        .formatted(
            column,
            nameOf(codePoint),
            Character.isSpaceChar(codePoint) ? "type a space in its place" : "delete it");
  }
}

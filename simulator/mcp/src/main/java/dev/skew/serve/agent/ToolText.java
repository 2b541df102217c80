package dev.skew.serve.agent;

import dev.skew.runs.input.BadInputException;
import java.util.ArrayList;
import java.util.List;

/** Bounds the length of an answer. */
public final class ToolText {
  private static final int MAX_OUTPUT = 20_000;
  private static final int PAGE_LENGTH = 19_000;

  private ToolText() {}

  /**
   * One page of a text, from 1, which is short enough for {@link #limited} unless one line is not.
   *
   * @throws BadInputException if the text has fewer pages
   */
  public static String page(String text, int number) {
    List<StringBuilder> pages = new ArrayList<>(List.of(new StringBuilder()));
    for (String line : text.lines().toList()) {
      if (pages.get(pages.size() - 1).length() + line.length() > PAGE_LENGTH) {
        pages.add(new StringBuilder());
      }
      pages.get(pages.size() - 1).append(line).append('\n');
    }
    if (number > pages.size()) {
      throw new BadInputException("page: the last page is " + pages.size());
    }
    String next =
        "[page %d of %d; repeat the call with page=%d]\n"
            .formatted(number, pages.size(), number + 1);
    return pages.get(number - 1) + (number < pages.size() ? next : "");
  }

  /**
   * The text with a final line feed, and without its middle if it is too long.
   *
   * @param remedy how to get a shorter one
   */
  public static String limited(String text, String remedy) {
    String whole = text.isEmpty() || text.endsWith("\n") ? text : text + "\n";
    int excess = whole.codePointCount(0, whole.length()) - MAX_OUTPUT;
    if (excess <= 0) {
      return whole;
    }
    int from = whole.offsetByCodePoints(0, MAX_OUTPUT / 2);
    return whole.substring(0, from)
        + "\n[%d characters omitted; %s]\n".formatted(excess, remedy)
        + whole.substring(whole.offsetByCodePoints(from, excess));
  }
}

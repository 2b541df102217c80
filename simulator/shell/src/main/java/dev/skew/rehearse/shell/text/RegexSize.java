package dev.skew.rehearse.shell.text;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Estimates a compiled pattern's size. RE2/J expands nested repetitions without a limit. */
final class RegexSize {

  private static final long MAX_SIZE = 20_000;
  private static final int MAX_NESTING = 100;

  private static final Pattern TOKEN =
      Pattern.compile(
          "\\\\Q.*?(?:\\\\E|$)|\\\\.|\\[\\^?+]?+(?:\\[:\\w+:]|\\\\.|[^]])*+]"
              + "|\\{(\\d{1,9})(?:,(\\d{0,9}))?}|.",
          Pattern.DOTALL);

  private RegexSize() {}

  static long of(String re2) {
    Deque<Long> outer = new ArrayDeque<>();
    long size = 0;
    long last = 0;
    Matcher token = TOKEN.matcher(re2);
    while (token.find()) {
      if (token.group(1) != null) {
        String max = token.group(2) == null || token.group(2).isEmpty() ? "1" : token.group(2);
        long times = Math.max(Long.parseLong(token.group(1)), Long.parseLong(max));
        size += last * Math.max(0, times - 1);
        last *= Math.max(1, times);
      } else if (token.group().equals("(")) {
        outer.push(size);
        size = 0;
      } else if (token.group().equals(")") && !outer.isEmpty()) {
        last = size;
        size += outer.pop();
      } else {
        last = token.group().startsWith("\\Q") ? token.group().length() : 1;
        size += last;
      }
      if (size > MAX_SIZE || outer.size() > MAX_NESTING) {
        throw new ToolException(2, "regular expression too big");
      }
    }
    return size;
  }
}

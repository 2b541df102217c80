package dev.skew.incidents.read;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Spells out times such as 9.05, 0905 and 9:05a, which only their place in a timeline identifies.
 */
final class ShortTimes {

  /** Neither a year nor a quantity. */
  private static final Pattern WITHOUT_COLON =
      Pattern.compile(
          "^(?:~ ?|ca?\\.? ?)?(?!20[0-3]\\d)([01]\\d|2[0-3]|\\d(?=\\.))\\.?([0-5]\\d)"
              + "(?=:?(?: |$))(?! (?:%|(?:m?s|[KMGT]i?B|seconds|minutes|hours)\\b))");

  private static final Pattern HALF_MERIDIEM = Pattern.compile("(?<=\\d:\\d\\d)[ap](?= |$)");

  private static final Pattern DAY_AND_MONTH =
      Pattern.compile("^(\\d\\d?)[-.](\\d\\d)\\.?(?= \\d\\d?:\\d\\d)");

  private ShortTimes() {}

  /** Numbers are times if several lines, and a fifth of the timed ones, start with one. */
  static List<PostmortemLine> expand(List<PostmortemLine> lines) {
    long count =
        lines.stream().filter(line -> WITHOUT_COLON.matcher(line.text()).lookingAt()).count();
    boolean isHabit = count > 1 && 4 * count >= lines.stream().filter(RowStart::isTimed).count();
    return lines.stream().map(line -> line.withText(expand(line.text(), isHabit))).toList();
  }

  private static String expand(String text, boolean isHabit) {
    String dated = DAY_AND_MONTH.matcher(text).replaceFirst("$1/$2");
    return isHabit
        ? WITHOUT_COLON.matcher(text).replaceFirst("$1:$2")
        : HALF_MERIDIEM.matcher(dated).replaceFirst("$0m");
  }
}

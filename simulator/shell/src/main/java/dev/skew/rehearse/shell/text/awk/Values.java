package dev.skew.rehearse.shell.text.awk;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The values of awk: a {@code Double}, a {@code String} or {@link Input}. */
final class Values {

  /** Text from outside the program, which compares as a number if it looks like one. */
  record Input(String text) {}

  /** The value of a variable that was never assigned: both 0 and the empty string. */
  static final Object UNSET = new Object();

  private static final Pattern NUMBER =
      Pattern.compile("\\s*+([-+]?(?:\\d++\\.?+\\d*+|\\.\\d++)(?:[eE][-+]?\\d++)?)\\s*+");

  private Values() {}

  static Double of(boolean truth) {
    return truth ? 1.0 : 0.0;
  }

  static double number(Object value) {
    if (value instanceof Double number) {
      return number;
    }
    Matcher prefix = NUMBER.matcher(text(value));
    return prefix.lookingAt() ? Double.parseDouble(prefix.group(1)) : 0;
  }

  /** The text of a value that is not a {@code Double}. */
  static String text(Object value) {
    if (value instanceof Input input) {
      return input.text();
    }
    return value instanceof String text ? text : "";
  }

  static boolean isNumeric(Object value) {
    return value instanceof Input input
        ? NUMBER.matcher(input.text()).matches()
        : !(value instanceof String);
  }

  static boolean isTrue(Object value) {
    return isNumeric(value) ? number(value) != 0 : !text(value).isEmpty();
  }
}

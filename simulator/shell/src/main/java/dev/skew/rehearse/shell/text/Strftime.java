package dev.skew.rehearse.shell.text;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Dates;

/** Formats a time in UTC for awk and jq, with the directives of {@code date}. */
public final class Strftime {

  private static final double MAX_SECONDS = 9e9;

  private Strftime() {}

  public static String format(String format, double seconds) {
    if (!(Math.abs(seconds) < MAX_SECONDS)) {
      throw new ToolException(2, "strftime: time out of range; expected seconds since 1970");
    }
    try {
      return Dates.format(((long) seconds) * SimTime.SECOND, format);
    } catch (IllegalArgumentException e) {
      throw new ToolException(2, "strftime: " + e.getMessage());
    }
  }
}

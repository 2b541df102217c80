package dev.skew.observe.promql;

import java.util.List;

/** Durations in the Prometheus format: {@code 1h30m}, {@code 500ms}, {@code 1y}. */
public final class Durations {

  private static final long SECOND = 1000;
  private static final long MINUTE = 60 * SECOND;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;

  /** The units, in the required order; each may appear at most once. */
  private static final List<Unit> UNITS =
      List.of(
          new Unit("y", 365 * DAY),
          new Unit("w", 7 * DAY),
          new Unit("d", DAY),
          new Unit("h", HOUR),
          new Unit("m", MINUTE),
          new Unit("s", SECOND),
          new Unit("ms", 1));

  private record Unit(String name, long millis) {}

  private Durations() {}

  /**
   * Parses a duration into milliseconds.
   *
   * @throws IllegalArgumentException with the error message of Prometheus
   */
  public static long parse(String text) {
    if (text.isEmpty()) {
      throw new IllegalArgumentException("empty duration string");
    }
    if (text.equals("0")) {
      return 0;
    }
    long millis = 0;
    int position = 0;
    int nextUnit = 0;
    while (position < text.length()) {
      int digitsEnd = endOf(text, position, /* digits= */ true);
      int unitEnd = endOf(text, digitsEnd, /* digits= */ false);
      int unit = unitAt(text.substring(digitsEnd, unitEnd), nextUnit);
      if (digitsEnd == position || unit < 0) {
        throw new IllegalArgumentException("not a valid duration string: " + Quotes.quote(text));
      }
      millis = plus(millis, text.substring(position, digitsEnd), UNITS.get(unit));
      nextUnit = unit + 1;
      position = unitEnd;
    }
    return millis;
  }

  private static int endOf(String text, int from, boolean digits) {
    int end = from;
    while (end < text.length() && isDigit(text.charAt(end)) == digits) {
      end++;
    }
    return end;
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  private static int unitAt(String name, int from) {
    for (int i = from; i < UNITS.size(); i++) {
      if (UNITS.get(i).name.equals(name)) {
        return i;
      }
    }
    return -1;
  }

  private static long plus(long millis, String digits, Unit unit) {
    try {
      return Math.addExact(millis, Math.multiplyExact(Long.parseLong(digits), unit.millis));
    } catch (ArithmeticException | NumberFormatException e) {
      throw new IllegalArgumentException("duration out of range", e);
    }
  }

  /** Formats a duration as Prometheus does, with the largest possible units; zero is {@code 0s}. */
  public static String format(long millis) {
    if (millis == 0) {
      return "0s";
    }
    StringBuilder text = new StringBuilder(millis < 0 ? "-" : "");
    long remaining = Math.abs(millis);
    for (Unit unit : UNITS) {
      boolean isExactOnly = unit.name.equals("y") || unit.name.equals("w");
      if (remaining >= unit.millis && (!isExactOnly || remaining % unit.millis == 0)) {
        text.append(remaining / unit.millis).append(unit.name);
        remaining %= unit.millis;
      }
    }
    return text.toString();
  }
}

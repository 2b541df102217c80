package dev.skew.system.kubernetes.api;

import dev.skew.kernel.text.YamlNodes;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A cron expression of five fields, in UTC. */
public final class Schedule {
  private static final Map<String, String> MACROS =
      Map.of(
          "@yearly", "0 0 1 1 *",
          "@annually", "0 0 1 1 *",
          "@monthly", "0 0 1 * *",
          "@weekly", "0 0 * * 0",
          "@daily", "0 0 * * *",
          "@midnight", "0 0 * * *",
          "@hourly", "0 * * * *");
  private static final Pattern RANGE =
      Pattern.compile("(?:([*?])|(\\w{1,3})(?:-(\\w{1,3}))?)(?:/([1-9][0-9]?))?");
  private static final List<String> MONTHS =
      List.of("- jan feb mar apr may jun jul aug sep oct nov dec".split(" "));
  private static final List<String> DAYS = List.of("sun mon tue wed thu fri sat".split(" "));

  /** A date such as February 29 recurs within this many years. */
  private static final int MAX_YEARS = 8;

  private final String text;
  private final BitSet minutes;
  private final BitSet hours;
  private final BitSet days;
  private final BitSet months;
  private final BitSet weekdays;

  /** If both fields of days are restricted, a date needs to match only one. */
  private final boolean matchesEitherDay;

  /**
   * Parses an expression.
   *
   * @throws IllegalArgumentException if the text is invalid
   */
  public Schedule(String text) {
    this.text = text;
    String[] fields =
        MACROS.getOrDefault(text.strip(), text).strip().toLowerCase(Locale.ROOT).split("\\s+", -1);
    if (fields.length != 5) {
      throw invalid();
    }
    minutes = parse(fields[0], 0, 59, List.of());
    hours = parse(fields[1], 0, 23, List.of());
    days = parse(fields[2], 1, 31, List.of());
    months = parse(fields[3], 1, 12, MONTHS);
    weekdays = parse(fields[4], 0, 6, DAYS);
    matchesEitherDay = !fields[2].matches("[*?](/1)?") && !fields[4].matches("[*?](/1)?");
    after(0);
  }

  private IllegalArgumentException invalid() {
    return new IllegalArgumentException(
        "must be a schedule of five fields that has a date, such as \"*/5 * * * *\", got "
            + YamlNodes.shorten(text));
  }

  private BitSet parse(String field, int min, int max, List<String> names) {
    BitSet values = new BitSet();
    for (String part : field.split(",", -1)) {
      Matcher range = RANGE.matcher(part);
      if (!range.matches()) {
        throw invalid();
      }
      boolean isOpen = range.group(1) != null || (range.group(3) == null && range.group(4) != null);
      int from = range.group(1) != null ? min : number(range.group(2), names);
      int to;
      if (isOpen) {
        to = max;
      } else if (range.group(3) == null) {
        to = from;
      } else {
        to = number(range.group(3), names);
      }
      if (from < min || to > max || from > to) {
        throw invalid();
      }
      int step = range.group(4) == null ? 1 : Integer.parseInt(range.group(4));
      for (int value = from; value <= to; value += step) {
        values.set(value);
      }
    }
    return values;
  }

  private static int number(String word, List<String> names) {
    return word.matches("[0-9]+") ? Integer.parseInt(word) : names.indexOf(word);
  }

  /** The first scheduled time after a time, both in seconds since the epoch. */
  public long after(long seconds) {
    return search(Math.floorDiv(seconds, 60) * 60 + 60, 1);
  }

  /** The last scheduled time that is not after a time. */
  public long notAfter(long seconds) {
    return search(Math.floorDiv(seconds, 60) * 60, -1);
  }

  private long search(long fromSeconds, int direction) {
    long seconds = fromSeconds;
    while (Math.abs(seconds - fromSeconds) <= MAX_YEARS * 366 * 86_400L) {
      LocalDateTime time = LocalDateTime.ofEpochSecond(seconds, 0, ZoneOffset.UTC);
      int unit = secondsToSkip(time);
      if (unit == 60 && minutes.get(time.getMinute())) {
        return seconds;
      }
      seconds = Math.floorDiv(seconds, unit) * unit + (direction > 0 ? unit : -60);
    }
    throw invalid();
  }

  private int secondsToSkip(LocalDateTime time) {
    if (!matchesDay(time)) {
      return 86_400;
    }
    return hours.get(time.getHour()) ? 60 : 3_600;
  }

  private boolean matchesDay(LocalDateTime time) {
    boolean day = days.get(time.getDayOfMonth());
    boolean weekday = weekdays.get(time.getDayOfWeek().getValue() % 7);
    return months.get(time.getMonthValue()) && (matchesEitherDay ? day || weekday : day && weekday);
  }

  @Override
  public String toString() {
    return text;
  }
}

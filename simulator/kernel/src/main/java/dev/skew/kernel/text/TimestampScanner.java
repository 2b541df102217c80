package dev.skew.kernel.text;

import java.time.LocalTime;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the weekday, date, time and zone at the start of a text, in any usual order. */
final class TimestampScanner {

  /** No timestamp is longer, and the limit keeps the cost of a long line constant. */
  private static final int MAX_LENGTH = 120;

  private static final String MERIDIEM = " ?[ap]\\.?m\\b\\.?";
  private static final String CLOCK = "\\d\\d?:\\d\\d(?::\\d\\d)?";

  private static final Pattern APPROXIMATELY =
      ignoringCase("[~\u2248] ?|(?:ca?\\.|approx\\.?|about|around|at|on) ");
  private static final Pattern WEEKDAY =
      ignoringCase("(?:mon|tues?|wed(?:nes)?|thu(?:rs?)?|fri|sat(?:ur)?|sun)(?:day)?\\b\\.?,? +");
  private static final Pattern GAP =
      ignoringCase(
          "(?:[,:]? +(?:(?:at|on|[-@\u2013\u2014]) +)?(?:(?:ca?\\.?|approx\\.?|approximately|about|around) +|~ ?)?|[T_:,])");
  private static final Pattern TIME =
      ignoringCase(
          "(\\d\\d?)(?:[:h](\\d\\d)(?::(\\d\\d)(?:[.,](\\d{1,9}))?)?(?!\\d)|\\.(\\d\\d)(?="
              + MERIDIEM
              + "| ?(?:UTC|GMT|Uhr)\\b)|(?="
              + MERIDIEM
              + "))("
              + MERIDIEM
              + ")?(?: Uhr\\b|-?ish\\b)?");
  private static final Pattern COMPACT_TIME =
      Pattern.compile(
          "(\\d\\d)(\\d\\d)(?:(\\d\\d)(?:\\.(\\d{1,9}))?)?()()(?=Z\\b| ?UTC\\b|[-+]\\d{4}\\b)");

  /** After a date, 14.32 is a time, and so is 1432 if no word follows. */
  private static final Pattern TIME_WITHOUT_COLON =
      Pattern.compile(
          "(\\d\\d|\\d(?=\\.\\d\\d$))(?:\\.|(?=\\d\\d(?:$|: | [-\u2013\u2014] )))(\\d\\d)()()()()(?![.,]?\\d|[%a-z]| ?(?:m?s|[KMG]i?B)\\b)");

  private static final Pattern RANGE =
      ignoringCase(" ?(?:[-\u2013\u2014]|to|until) ?(" + CLOCK + ")(?![\\d:])(" + MERIDIEM + ")?");
  private static final Pattern OFFSET =
      Pattern.compile(
          "( ?[-+\u2212][01]\\d:?(?:00|30|45)|[-+][01]\\d)(?![\\w:])(?:\\[[\\w/]+]| [A-Z]{3,4}$)?");
  private static final Pattern ZONE =
      Pattern.compile(" ?(?:(" + TimeZones.NAME + "|z\\b)|[(\\[](" + TimeZones.NAME + ")[)\\]])");
  private static final Pattern YEAR = Pattern.compile(" (\\d{4})\\b");

  private final String text;
  private int position;
  private @Nullable WrittenDate date;
  private @Nullable LocalTime time;
  private String zone = "";
  private String until = "";
  private boolean isTwelveHour;

  TimestampScanner(String text) {
    this.text =
        text.substring(0, Math.min(text.length(), MAX_LENGTH))
            .replace('\u00a0', ' ')
            .replace('\u202f', ' ');
  }

  private static Pattern ignoringCase(String pattern) {
    return Pattern.compile(pattern, Pattern.CASE_INSENSITIVE);
  }

  Optional<Timestamp.Prefix> scan() {
    take(APPROXIMATELY);
    take(WEEKDAY);
    if (readDate()) {
      afterGap(this::readTime);
      readZone();
      readTrailingYear();
    } else if (readTime()) {
      readZone();
      afterGap(this::readTrailingDate);
      readZone();
    } else {
      return Optional.empty();
    }
    return Optional.of(
        new Timestamp.Prefix(new Timestamp(date, time, zone, isTwelveHour, until), position));
  }

  private void afterGap(BooleanSupplier part) {
    int start = position;
    if (take(GAP) == null || !part.getAsBoolean()) {
      position = start;
    }
  }

  private boolean readDate() {
    WrittenDate.Match found = WrittenDate.at(text, position);
    if (found != null) {
      date = found.date();
      position = found.end();
    }
    return found != null;
  }

  /** After a time, words such as "2 may fail" are a date only with a year or at the end. */
  private boolean readTrailingDate() {
    take(WEEKDAY);
    WrittenDate.Match found = WrittenDate.at(text, position);
    return found != null && (found.date().year() > 0 || found.end() == text.length()) && readDate();
  }

  /** Reads a year after the time, as in the output of {@code date}: Tue Mar 5 14:32:00 UTC 2024. */
  private void readTrailingYear() {
    WrittenDate written = date;
    Matcher year = peek(YEAR);
    if (written != null && written.year() == 0 && year != null && year.group(1).startsWith("20")) {
      date = written.inYear(Integer.parseInt(year.group(1)));
      position = year.end();
    }
  }

  private boolean readTime() {
    Matcher parts = peek(TIME);
    parts = parts == null ? peek(COMPACT_TIME) : parts;
    if (parts == null && date != null && date.year() > 0) {
      parts = peek(TIME_WITHOUT_COLON);
    }
    if (parts == null) {
      return false;
    }
    int hour = number(parts.group(1));
    int minute = number(parts.group(2)) + number(parts.group(5));
    String meridiem = Objects.requireNonNullElse(parts.group(6), "");
    if (hour > 12 && parts.group(2) != null && meridiem.toLowerCase(Locale.ROOT).contains("p")) {
      meridiem = ""; // 15:10pm
    }
    if (hour > (meridiem.isEmpty() ? 23 : 12) || minute > 59 || number(parts.group(3)) > 59) {
      return false;
    }
    String fraction =
        (Objects.requireNonNullElse(parts.group(4), "") + "000000000").substring(0, 9);
    time =
        withMeridiem(
            LocalTime.of(hour, minute, number(parts.group(3)), number(fraction)), meridiem);
    isTwelveHour = !meridiem.isEmpty();
    position = parts.end();
    readRange(
        parts.group(3) != null || (parts.start() > 0 && text.charAt(parts.start() - 1) == 'T'));
    return true;
  }

  /** In 14:32-05:00, the second part is an offset if the timestamp looks written by a program. */
  private void readRange(boolean isMachineFormat) {
    Matcher range = peek(RANGE);
    LocalTime start = time;
    if (range == null || start == null) {
      return;
    }
    int endHour = number(range.group(1).split(":", -1)[0]);
    if (peek(OFFSET) != null && (isMachineFormat || (date != null && endHour < start.getHour()))) {
      return;
    }
    String meridiem = Objects.requireNonNullElse(range.group(2), "");
    if (!isTwelveHour && !meridiem.isEmpty() && start.getHour() <= 12) {
      // 11:50-12:10 PM starts before noon.
      time = withMeridiem(start, meridiem).minusHours(start.getHour() % 12 > endHour % 12 ? 12 : 0);
      isTwelveHour = true;
    }
    until = range.group(1) + meridiem;
    position = range.end();
  }

  private void readZone() {
    if (!zone.isEmpty()) {
      return;
    }
    Matcher offset = time == null ? null : take(OFFSET);
    Matcher name = offset == null ? take(ZONE) : null;
    if (offset != null) {
      zone = offset.group(1).strip();
    } else if (name != null) {
      zone = name.group(1) == null ? name.group(2) : name.group(1);
    }
  }

  private static LocalTime withMeridiem(LocalTime written, String meridiem) {
    boolean isAfternoon = meridiem.contains("p") || meridiem.contains("P");
    return meridiem.isEmpty()
        ? written
        : written.withHour(written.getHour() % 12 + (isAfternoon ? 12 : 0));
  }

  private static int number(@Nullable String digits) {
    return digits == null || digits.isEmpty() ? 0 : Integer.parseInt(digits);
  }

  private @Nullable Matcher peek(Pattern pattern) {
    Matcher matcher = pattern.matcher(text).region(position, text.length());
    return matcher.lookingAt() ? matcher : null;
  }

  private @Nullable Matcher take(Pattern pattern) {
    Matcher matcher = peek(pattern);
    if (matcher != null) {
      position = matcher.end();
    }
    return matcher;
  }
}

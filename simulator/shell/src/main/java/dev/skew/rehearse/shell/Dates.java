package dev.skew.rehearse.shell;

import dev.skew.kernel.SimTime;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Formats and parses dates as real programs do; all machines use UTC. */
public final class Dates {

  private static final DateTimeFormatter ISO = pattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'");

  private static final Pattern DIRECTIVE = Pattern.compile("%([-:1-9]?)(.)");
  private static final Pattern DATE =
      Pattern.compile(
          "(\\d{4}-\\d\\d-\\d\\d)?[ t]?(?:(\\d\\d?:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?) ?(z|utc|gmt|[-+]\\d\\d:?\\d\\d(?! *[a-z]))?)?");

  /** The dates of date, ps and openssl, and those of HTTP and mail, in lower case. */
  private static final List<Pattern> NAMED_MONTH =
      List.of(
          Pattern.compile(
              "(?<month>[a-z]{3}) +(?<day>\\d\\d?) (?<time>[\\d:]{5,8}(?: utc| gmt)?) (?<year>\\d{4})(?<rest>.*)"),
          Pattern.compile(
              "(?<day>\\d\\d?) (?<month>[a-z]{3}) (?<year>\\d{4}) (?<time>[\\d:]{5,8})(?<rest>.*)"));

  private static final List<String> MONTHS =
      List.of("jan feb mar apr may jun jul aug sep oct nov dec".split(" "));

  private static final Pattern RELATIVE =
      Pattern.compile(
          " *(?:([-+])? *(\\d{1,9}) *(sec(?:ond)?s?|min(?:ute)?s?|hours?|days?|weeks?|[smhdw])(?![a-z])( +ago)?|(now|today|yesterday|tomorrow))");

  /** The directives of strftime that a formatter pattern can express. */
  private static final Map<Character, String> PATTERNS =
      Map.ofEntries(
          Map.entry('F', "yyyy-MM-dd"),
          Map.entry('D', "MM/dd/yy"),
          Map.entry('T', "HH:mm:ss"),
          Map.entry('R', "HH:mm"),
          Map.entry('c', "EEE MMM ppd HH:mm:ss yyyy"),
          Map.entry('Y', "yyyy"),
          Map.entry('y', "yy"),
          Map.entry('m', "MM"),
          Map.entry('b', "MMM"),
          Map.entry('B', "MMMM"),
          Map.entry('d', "dd"),
          Map.entry('e', "ppd"),
          Map.entry('j', "DDD"),
          Map.entry('a', "EEE"),
          Map.entry('A', "EEEE"),
          Map.entry('H', "HH"),
          Map.entry('I', "hh"),
          Map.entry('p', "a"),
          Map.entry('M', "mm"),
          Map.entry('S', "ss"),
          Map.entry('z', "xx"),
          Map.entry('N', "SSSSSSSSS"));

  private Dates() {}

  private static DateTimeFormatter pattern(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH);
  }

  private static ZonedDateTime at(long nanos) {
    return Instant.EPOCH.plusNanos(nanos).atZone(ZoneOffset.UTC);
  }

  /** ISO 8601 with milliseconds, as in logs. */
  public static String iso(long millis) {
    return ISO.format(at(millis * SimTime.MILLISECOND));
  }

  /**
   * Formats as {@code date +FORMAT} does.
   *
   * @throws IllegalArgumentException for an unsupported directive
   */
  public static String format(long nanos, String format) {
    return format(nanos, format, ZoneOffset.UTC);
  }

  /** Formats as {@code date +FORMAT} does in a time zone. */
  public static String format(long nanos, String format, ZoneId zone) {
    ZonedDateTime date = at(nanos).withZoneSameInstant(zone);

    return DIRECTIVE
        .matcher(format)
        .replaceAll(
            each ->
                Matcher.quoteReplacement(modified(date, each.group(1), each.group(2).charAt(0))));
  }

  /** Applies the modifiers of {@code %-d}, {@code %3N} and {@code %:z}. */
  private static String modified(ZonedDateTime date, String modifier, char letter) {
    String text = directive(date, letter);
    if (modifier.isEmpty()) {
      return text;
    }
    if (modifier.equals("-")) {
      return text.replaceFirst("^[0 ]+(?=.)", "");
    }
    if (letter == (modifier.equals(":") ? 'z' : 'N')) {
      return letter == 'z'
          ? pattern("xxx").format(date)
          : text.substring(0, Integer.parseInt(modifier));
    }
    throw new IllegalArgumentException("%" + modifier + letter + " is not supported");
  }

  private static String directive(ZonedDateTime date, char letter) {
    String pattern = PATTERNS.get(letter);
    return pattern != null
        ? pattern(pattern).format(date)
        : switch (letter) {
          case 's' -> String.valueOf(date.toEpochSecond());
          case 'u' -> String.valueOf(date.getDayOfWeek().getValue());
          case 'w' -> String.valueOf(date.getDayOfWeek().getValue() % 7);
          case 'Z' -> date.getZone().equals(ZoneOffset.UTC) ? "UTC" : pattern("zzz").format(date);
          case 'n' -> "\n";
          case 't' -> "\t";
          case '%' -> "%";
          default ->
              throw new IllegalArgumentException(
                  "%"
                      + letter
                      + " is not supported; expected one such as %s %N %F %T %R %Y %m %d %H %M %S");
        };
  }

  /**
   * Reads a date as GNU date and journalctl do: {@code @SECONDS}, or a day, a time of day and
   * relative items such as {@code 5 min ago}, each optional.
   *
   * @return nanoseconds since the epoch; empty for other forms
   */
  public static OptionalLong parse(String text, long nowNanos) {
    return parse(text, nowNanos, ZoneOffset.UTC);
  }

  /** Reads a date, in the given time zone if it names none. */
  public static OptionalLong parse(String text, long nowNanos, ZoneId zone) {
    String numeric = withoutNames(text.strip().toLowerCase(Locale.ROOT));
    Matcher date = DATE.matcher(numeric);
    try {
      if (text.matches("@\\d{1,11}(\\.\\d{1,9})?")) {
        return OptionalLong.of(
            new BigDecimal(text.substring(1)).movePointRight(9).longValueExact());
      }
      if (!date.lookingAt()) {
        return OptionalLong.empty();
      }
      String offset = date.group(3);
      ZoneId given = zoneOf(offset, zone);
      ZonedDateTime base = at(nowNanos).withZoneSameInstant(given);
      if (date.group(1) != null) {
        base = LocalDate.parse(date.group(1)).atStartOfDay(given);
      }
      if (date.group(2) != null) {
        base = base.with(LocalTime.parse(date.group(2).replaceFirst("^\\d:", "0$0")));
      }
      return shifted(
          Duration.between(Instant.EPOCH, base.toInstant()).toNanos(),
          numeric.substring(date.end()));
    } catch (DateTimeException | ArithmeticException e) {
      return OptionalLong.empty();
    }
  }

  private static ZoneId zoneOf(@Nullable String offset, ZoneId zone) {
    if (offset == null) {
      return zone;
    }
    return offset.matches("[a-z]+") ? ZoneOffset.UTC : ZoneOffset.of(offset);
  }

  /** Drops a leading weekday, and rewrites a date with the name of a month as YYYY-MM-DD. */
  private static String withoutNames(String text) {
    String date =
        text.replaceFirst(
            "^(?:mon|tue|wed|thu|fri|sat|sun),? +(?=[a-z]{3} +\\d|\\d\\d? [a-z]{3} \\d|\\d{4}-)",
            "");
    for (Pattern form : NAMED_MONTH) {
      Matcher parts = form.matcher(date);
      if (parts.matches()) {
        return String.format(
            Locale.ROOT,
            "%s-%02d-%02d %s%s",
            parts.group("year"),
            MONTHS.indexOf(parts.group("month")) + 1,
            Integer.parseInt(parts.group("day")),
            parts.group("time"),
            parts.group("rest"));
      }
    }
    return date;
  }

  private static OptionalLong shifted(long baseNanos, String items) {
    long nanos = baseNanos;
    Matcher item = RELATIVE.matcher(items);
    for (int at = 0; at < items.length(); at = item.end()) {
      if (!item.region(at, items.length()).lookingAt()) {
        return OptionalLong.empty();
      }
      String word = item.group(5);
      long seconds =
          word != null
              ? secondsOf(word)
              : Long.parseLong(item.group(2)) * unitSeconds(item.group(3).charAt(0));
      boolean isBack = "-".equals(item.group(1)) != (item.group(4) != null);
      nanos = Math.addExact(nanos, Math.multiplyExact(isBack ? -seconds : seconds, SimTime.SECOND));
    }
    return OptionalLong.of(nanos);
  }

  private static long secondsOf(String word) {
    return switch (word) {
      case "yesterday" -> -86_400;
      case "tomorrow" -> 86_400;
      default -> 0;
    };
  }

  private static long unitSeconds(char initial) {
    return switch (initial) {
      case 'm' -> 60;
      case 'h' -> 3600;
      case 'd' -> 86_400;
      case 'w' -> 604_800;
      default -> 1;
    };
  }
}

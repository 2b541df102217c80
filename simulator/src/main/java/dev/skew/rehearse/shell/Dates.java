package dev.skew.rehearse.shell;

import dev.skew.kernel.SimTime;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Dates as programs write them; all machines keep UTC. */
public final class Dates {

  private static final DateTimeFormatter ISO = pattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'");
  private static final DateTimeFormatter DAY = pattern("EEE MMM ");
  private static final DateTimeFormatter TIME = pattern(" HH:mm:ss ");

  private Dates() {}

  private static DateTimeFormatter pattern(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH);
  }

  private static OffsetDateTime at(long nanos) {
    return Instant.ofEpochSecond(
            Math.floorDiv(nanos, SimTime.SECOND), Math.floorMod(nanos, SimTime.SECOND))
        .atOffset(ZoneOffset.UTC);
  }

  /** With milliseconds, as logs have it. */
  public static String iso(long millis) {
    return ISO.format(at(millis * SimTime.MILLISECOND));
  }

  /** As {@code date} prints it in the C locale. */
  public static String unix(long nanos) {
    OffsetDateTime date = at(nanos);
    return DAY.format(date)
        + "%2d".formatted(date.getDayOfMonth())
        + TIME.format(date)
        + "UTC "
        + date.getYear();
  }

  /** As the programs of ntp date their messages ({@code humanlogtime}). */
  public static String humanLog(long nanos) {
    OffsetDateTime date = at(nanos);
    return "%2d".formatted(date.getDayOfMonth()) + pattern(" MMM HH:mm:ss").format(date);
  }

  /**
   * By a format of {@code date +FORMAT}.
   *
   * @throws IllegalArgumentException for a directive that is not known here
   */
  public static String format(long nanos, String format) {
    OffsetDateTime date = at(nanos);
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < format.length(); i++) {
      if (format.charAt(i) != '%' || i + 1 == format.length()) {
        text.append(format.charAt(i));
      } else {
        text.append(directive(date, nanos, format.charAt(++i)));
      }
    }
    return text.toString();
  }

  private static String directive(OffsetDateTime date, long nanos, char directive) {
    return switch (directive) {
      case 's' -> String.valueOf(Math.floorDiv(nanos, SimTime.SECOND));
      case 'N' -> "%09d".formatted(Math.floorMod(nanos, SimTime.SECOND));
      case 'F' -> pattern("yyyy-MM-dd").format(date);
      case 'T' -> pattern("HH:mm:ss").format(date);
      case 'R' -> pattern("HH:mm").format(date);
      case 'Y' -> pattern("yyyy").format(date);
      case 'm' -> pattern("MM").format(date);
      case 'd' -> pattern("dd").format(date);
      case 'H' -> pattern("HH").format(date);
      case 'M' -> pattern("mm").format(date);
      case 'S' -> pattern("ss").format(date);
      case 'Z' -> "UTC";
      case 'z' -> "+0000";
      case '%' -> "%";
      default ->
          throw new IllegalArgumentException(
              "%"
                  + directive
                  + " is not supported; expected one of %s %N %F %T %R %Y %m %d %H %M %S");
    };
  }
}

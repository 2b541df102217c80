package dev.skew.kernel.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A timestamp in any common format; each part is optional. The java.time formatters are unsuitable
 * because they need a known pattern and do not report ambiguity.
 *
 * @param zone its name as written; empty if there is none
 * @param isTwelveHour whether the time has AM or PM
 * @param until the end of a range of times, as written; empty if there is none
 */
public record Timestamp(
    @Nullable WrittenDate date,
    @Nullable LocalTime time,
    String zone,
    boolean isTwelveHour,
    String until) {

  public static final Timestamp NONE = new Timestamp(null, null, "", /* isTwelveHour= */ false, "");

  /** Unix time in seconds, milliseconds, microseconds or nanoseconds. */
  private static final Pattern UNIX =
      Pattern.compile("\\d{9,10}(\\.\\d{1,9})?|\\d{13}(\\d{3}){0,2}");

  /** The days since 1899-12-30 that spreadsheets store, from 1982 to 2064. */
  private static final Pattern SERIAL = Pattern.compile("[3-5]\\d{4}[.,]\\d{1,20}");

  /** A timestamp at the start of a text, and the index after it. */
  public record Prefix(Timestamp timestamp, int end) {}

  /** Reads a text that is a timestamp and nothing else. */
  public static Optional<Timestamp> parse(String written) {
    String text = written.strip();
    if (UNIX.matcher(text).matches()) {
      int scale = text.contains(".") ? 0 : Math.max(0, text.length() - 10);
      BigDecimal nanos = new BigDecimal(text).movePointRight(9 - scale);
      return Optional.of(nanos)
          .filter(value -> value.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) < 0)
          .map(value -> Instant.EPOCH.plusNanos(value.longValue()))
          .map(instant -> of(LocalDateTime.ofInstant(instant, ZoneOffset.UTC), "Z"));
    }
    if (SERIAL.matcher(text).matches()) {
      BigDecimal seconds =
          new BigDecimal(text.replace(',', '.')).multiply(BigDecimal.valueOf(86_400));
      LocalDateTime origin = LocalDate.of(1899, 12, 30).atStartOfDay();
      return Optional.of(
          of(origin.plusSeconds(seconds.setScale(0, RoundingMode.HALF_UP).longValue()), ""));
    }
    return prefix(text).filter(found -> found.end() == text.length()).map(Prefix::timestamp);
  }

  /** Reads the timestamp that a text starts with. It has at least a date or a time. */
  public static Optional<Prefix> prefix(String text) {
    return new TimestampScanner(text).scan();
  }

  private static Timestamp of(LocalDateTime local, String zone) {
    return new Timestamp(WrittenDate.of(local.toLocalDate()), local.toLocalTime(), zone, false, "");
  }

  /**
   * Converts a complete timestamp to an {@link Instant}.
   *
   * @throws DateTimeException if a part is missing or ambiguous
   */
  public Instant toInstant() {
    if (date == null || date.year() == 0 || time == null) {
      throw new DateTimeException("has no " + missingPart());
    }
    if (date.isAmbiguous()) {
      throw new DateTimeException("does not tell the month from the day");
    }
    LocalDate day =
        date.resolve(date.requiresDayFirst())
            .orElseThrow(() -> new DateTimeException("is not a day of the calendar"));
    if (zone.isEmpty()) {
      throw new DateTimeException("has no time zone");
    }
    return instant(
        day.atTime(time),
        TimeZones.of(zone)
            .orElseThrow(() -> new DateTimeException("has an unknown or ambiguous time zone")));
  }

  private String missingPart() {
    if (time == null) {
      return "time";
    }
    return date == null ? "date" : "year";
  }

  /**
   * Converts a local time to an {@link Instant}.
   *
   * @throws DateTimeException if the zone skips or repeats that time
   */
  public static Instant instant(LocalDateTime local, ZoneId zone) {
    List<ZoneOffset> offsets = zone.getRules().getValidOffsets(local);
    if (offsets.size() != 1) {
      throw new DateTimeException(
          offsets.isEmpty()
              ? "does not exist in %s, where the clocks skip that hour".formatted(zone)
              : "occurs twice in %s, at the offsets %s and %s"
                  .formatted(zone, offsets.get(0), offsets.get(1)));
    }
    return local.toInstant(offsets.get(0));
  }
}

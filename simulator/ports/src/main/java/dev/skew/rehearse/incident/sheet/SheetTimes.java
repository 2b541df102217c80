package dev.skew.rehearse.incident.sheet;

import dev.skew.kernel.text.TimeZones;
import dev.skew.kernel.text.Timestamp;
import dev.skew.kernel.text.WrittenDate;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts the time cells of one file. */
final class SheetTimes {
  /** The order of day and month in a date such as 3/5/2024. */
  private enum DateOrder {
    UNKNOWN,
    DAY_FIRST,
    MONTH_FIRST
  }

  private final @Nullable ZoneId zone;
  private final @Nullable LocalDate date;
  private final String dateRemedy;
  private DateOrder order = DateOrder.UNKNOWN;

  /** The last time without a date of each sequence. It is never iterated. */
  private final Map<List<Object>, LocalDateTime> previous = new HashMap<>();

  private @Nullable LocalDateTime first;
  private LocalDateTime latest = LocalDateTime.MIN;

  SheetTimes(@Nullable ZoneId zone, @Nullable LocalDate date, String dateRemedy) {
    this.dateRemedy = dateRemedy;
    this.zone = zone;
    this.date = date;
  }

  /** Takes the order of day and month from a date that shows it, or else from the given date. */
  void learn(Timestamp time) {
    WrittenDate written = time.date();
    if (written == null || !written.isOrderUnknown() || written.day() == written.month()) {
      return;
    }
    if (!written.isAmbiguous()) {
      order = written.requiresDayFirst() ? DateOrder.DAY_FIRST : DateOrder.MONTH_FIRST;
    } else if (order == DateOrder.UNKNOWN && date != null) {
      order = orderInMonth(written, date.getMonthValue());
    }
  }

  /** The order that puts a date into a month. A written date has its first number as the month. */
  private static DateOrder orderInMonth(WrittenDate written, int month) {
    if (written.day() == month) {
      return DateOrder.DAY_FIRST;
    }
    return written.month() == month ? DateOrder.MONTH_FIRST : DateOrder.UNKNOWN;
  }

  /**
   * The time in epoch milliseconds.
   *
   * @param header the header of its column, which can name a zone
   * @param sequence identifies the cells that follow each other in time
   * @throws DateTimeException with the reason and a remedy
   */
  long millis(Timestamp written, String header, List<Object> sequence) {
    LocalTime time = Objects.requireNonNullElse(written.time(), LocalTime.MIN);
    ZoneId known = statedZone(written, header).orElse(zone);
    if (known == null) {
      throw new DateTimeException(
          "has no unique time zone; give it with --zone. Grafana exports the time of its dashboard");
    }
    WrittenDate writtenDate = written.date();
    LocalDate day = writtenDate == null ? inferDay(time, sequence) : resolve(writtenDate);
    try {
      return Timestamp.instant(day.atTime(time), known).toEpochMilli();
    } catch (DateTimeException e) {
      throw new DateTimeException(e.getMessage() + "; export the times in UTC", e);
    }
  }

  static Optional<ZoneId> statedZone(Timestamp written, String header) {
    String name = written.zone().isEmpty() ? TimeZones.find(header) : written.zone();
    return name.isEmpty() ? Optional.empty() : TimeZones.of(name);
  }

  private LocalDate resolve(WrittenDate written) {
    WrittenDate complete = written.year() == 0 ? written.inYear(givenDate().getYear()) : written;
    if (complete.isAmbiguous() && order == DateOrder.UNKNOWN) {
      throw new DateTimeException("does not tell the month from the day; " + dateRemedy);
    }
    return complete
        .resolve(order == DateOrder.DAY_FIRST)
        .orElseThrow(() -> new DateTimeException("is not a day of the calendar"));
  }

  /** The day of a time without a date, which follows from the previous time of its sequence. */
  private LocalDate inferDay(LocalTime time, List<Object> sequence) {
    LocalDateTime before = previous.get(sequence);
    LocalDateTime at = before == null ? start(givenDate(), time) : next(before, time);
    previous.put(sequence, at);
    latest = at.isAfter(latest) ? at : latest;
    return at.toLocalDate();
  }

  private LocalDate givenDate() {
    if (date == null) {
      throw new DateTimeException("has no complete date; " + dateRemedy);
    }
    return date;
  }

  /** The series of a file cover about the same period, but one can begin after midnight. */
  private LocalDateTime start(LocalDate given, LocalTime time) {
    if (first == null) {
      first = given.atTime(time);
    }
    LocalDateTime at = next(first, time);
    boolean isNextDay =
        at.isBefore(first.minusHours(1)) && !at.plusDays(1).isAfter(latest.plusHours(1));
    return isNextDay ? at.plusDays(1) : at;
  }

  /** Rows cross midnight backward if the newest comes first. */
  private static LocalDateTime next(LocalDateTime before, LocalTime time) {
    long hours = Duration.between(before.toLocalTime(), time).toHours();
    LocalDateTime sameDay = before.with(time);
    if (hours <= -12) {
      return sameDay.plusDays(1);
    }
    return hours == 23 ? sameDay.minusDays(1) : sameDay;
  }
}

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
  private final @Nullable ZoneId zone;
  private final @Nullable LocalDate date;
  private final String dateRemedy;
  private @Nullable Boolean isDayFirst;

  /** The last time without a date of each sequence. It is never iterated. */
  private final Map<List<Object>, LocalDateTime> previous = new HashMap<>();

  private @Nullable LocalDateTime first;
  private LocalDateTime latest = LocalDateTime.MIN;

  SheetTimes(@Nullable ZoneId zone, @Nullable LocalDate date, String dateRemedy) {
    this.dateRemedy = dateRemedy;
    this.zone = zone;
    this.date = date;
  }

  /** Takes the order of day and month from a date that shows it. */
  void learn(Timestamp time) {
    WrittenDate day = time.date();
    if (day != null && day.isOrderUnknown() && day.day() != day.month()) {
      if (!day.isAmbiguous()) {
        isDayFirst = day.requiresDayFirst();
      } else if (isDayFirst == null && date != null) {
        int month = date.getMonthValue();
        isDayFirst = day.day() == month ? Boolean.TRUE : day.month() == month ? false : null;
      }
    }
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
    LocalDate day = day(written.date(), time, sequence);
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

  private LocalDate day(@Nullable WrittenDate written, LocalTime time, List<Object> sequence) {
    if (written == null || written.year() == 0) {
      if (date == null) {
        throw new DateTimeException("has no complete date; " + dateRemedy);
      }
      if (written != null) {
        return day(written.inYear(date.getYear()), time, sequence);
      }
      LocalDateTime before = previous.get(sequence);
      LocalDateTime at = before == null ? start(date, time) : next(before, time);
      previous.put(sequence, at);
      latest = at.isAfter(latest) ? at : latest;
      return at.toLocalDate();
    }
    if (written.isAmbiguous() && isDayFirst == null) {
      throw new DateTimeException("does not tell the month from the day; " + dateRemedy);
    }
    return written
        .resolve(Boolean.TRUE.equals(isDayFirst))
        .orElseThrow(() -> new DateTimeException("is not a day of the calendar"));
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
    return before.with(time).plusDays(hours <= -12 ? 1 : hours == 23 ? -1 : 0);
  }
}

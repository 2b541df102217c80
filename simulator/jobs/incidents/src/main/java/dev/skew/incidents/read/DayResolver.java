package dev.skew.incidents.read;

import dev.skew.incidents.read.TimeResolver.Entry;
import dev.skew.incidents.read.TimeResolver.MissingContextException;
import dev.skew.kernel.text.Timestamp;
import dev.skew.kernel.text.WrittenDate;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Gives each time in a list of rows its day, from headings and the rows around it. */
final class DayResolver {
  /** A time that is at most this much earlier than the row above is out of order. */
  static final Duration MAX_DISORDER = Duration.ofHours(2);

  /** One that is at least this much earlier is on the next day. */
  private static final Duration MIN_ROLLOVER = Duration.ofHours(12);

  /** Of two rows whose dates disagree, either could have the typo. */
  private static final int MIN_ROWS_TO_CORRECT = 3;

  private final List<Entry> list;
  private final int direction;
  private final Defaults defaults;
  private final FileRecords records;
  private final Map<WrittenDate, Integer> uses = new HashMap<>();
  private final boolean hasAfternoonHours;
  private @Nullable WrittenDate heading;
  private @Nullable WrittenDate lastWritten;
  private @Nullable LocalDate day;
  private @Nullable Instant first;
  private @Nullable Instant previous;

  /**
   * What the options and the rest of the file give for rows that omit it.
   *
   * @param year 0 if unknown
   * @param isDayFirst whether dates such as 3/5/2024 start with the day; null if unknown
   */
  record Defaults(
      @Nullable WrittenDate date, boolean isDateCertain, int year, @Nullable Boolean isDayFirst) {}

  /** The direction is 1 if the list starts with its earliest row, and otherwise -1. */
  DayResolver(List<Entry> list, int direction, Defaults defaults, FileRecords records) {
    this.list = list;
    this.direction = direction;
    this.defaults = defaults;
    this.records = records;
    list.stream()
        .map(Entry::date)
        .filter(Objects::nonNull)
        .forEach(date -> uses.merge(date, 1, Integer::sum));
    this.hasAfternoonHours =
        list.stream()
            .map(Entry::written)
            .anyMatch(
                each -> !each.isTwelveHour() && each.time() != null && each.time().getHour() > 12);
  }

  /** Must be called for each row of the list in turn. */
  Instant resolve(int index, ZoneResolver zones) {
    Entry entry = list.get(index);
    boolean isStated = selectDay(entry);
    LocalTime time = entry.written().time();
    LocalDateTime local =
        Objects.requireNonNull(day).atTime(time == null ? LocalTime.MIDNIGHT : time);
    ZoneId zone = zones.of(entry, local);
    LocalDateTime before = previous == null ? null : LocalDateTime.ofInstant(previous, zone);
    if (time == null) {
      records.warnOnce(
          entry.fields().line(),
          "rows with only a date are placed at 00:00, or with the row above on the same day");
      local = before != null && before.toLocalDate().equals(day) ? before : local;
    } else if (before != null) {
      local = withAfternoon(index, local, before);
      local = isStated ? withoutTypo(index, local, before) : continued(index, local, before, zone);
    }
    day = local.toLocalDate();
    previous = Timestamp.instant(local, zone);
    first = first == null ? previous : first;
    return previous;
  }

  /** On a 12-hour clock, 1:05 follows 12:50. */
  private LocalDateTime withAfternoon(int index, LocalDateTime local, LocalDateTime before) {
    Entry entry = list.get(index);
    boolean followsTwelveHour = list.get(index - 1).written().isTwelveHour();
    boolean isOpen =
        !entry.written().isTwelveHour()
            && local.getHour() >= 1
            && local.getHour() <= 12
            && (followsTwelveHour
                || (!hasAfternoonHours
                    && entry.date() == null
                    && !entry.fields().text(Columns.DATETIME).startsWith("0")));
    LocalDateTime later = local.plusHours(12);
    long minutes = Duration.between(before, later).toMinutes();
    if (direction < 0 || !isOpen || minutes < -60 || minutes > (followsTwelveHour ? 540 : 240)) {
      return local;
    }
    warn(entry, "has no AM or PM, and is read as " + later.toLocalTime());
    return later;
  }

  /** The day of a row without a date is that of the row before, unless the clock went back. */
  private LocalDateTime continued(
      int index, LocalDateTime local, LocalDateTime before, ZoneId zone) {
    Duration back = Duration.between(local, before).multipliedBy(direction);
    LocalDateTime nextDay = local.plusDays(direction);
    if (back.compareTo(MAX_DISORDER) <= 0 || back.compareTo(MIN_ROLLOVER) >= 0) {
      return back.compareTo(MIN_ROLLOVER) >= 0 ? nextDay : local;
    }
    int line = list.get(index).fields().line();
    LocalTime following = index + 1 < list.size() ? list.get(index + 1).written().time() : null;
    boolean resumes = following != null && isSoonAfter(before, before.with(following));
    boolean isInside = records.isAside(line) && local.atZone(zone).toInstant().isAfter(first);
    if (resumes
        || isInside
        || records.listOf(line) != records.listOf(list.get(index - 1).fields().line())) {
      return local;
    }
    String text = "is hours before the row above, and is read as %s; add its date if that is wrong";
    warn(list.get(index), text.formatted(nextDay.toLocalDate()));
    return nextDay;
  }

  private static boolean isSoonAfter(LocalDateTime before, LocalDateTime time) {
    return !time.isBefore(before) && !time.isAfter(before.plus(MAX_DISORDER));
  }

  /**
   * Corrects a date that no other row has, and that fits between its neighbors if one part changes.
   */
  private LocalDateTime withoutTypo(int index, LocalDateTime local, LocalDateTime before) {
    Entry entry = list.get(index);
    LocalDate above = before.toLocalDate();
    WrittenDate title = entry.fields().context().date();
    WrittenDate next =
        index + 1 < list.size() ? list.get(index + 1).date() : WrittenDate.of(above.plusDays(1));
    if (!records.isHandwritten()
        || next == null
        || direction < 0
        || entry.date() == null
        || entry.date().equals(title)
        || uses.getOrDefault(entry.date(), 0) > 1
        || list.size() < MIN_ROWS_TO_CORRECT
        || Math.abs(ChronoUnit.DAYS.between(above, local)) < 2) {
      return local;
    }
    boolean isEarlier = local.isBefore(before);
    boolean sharesDay = local.getDayOfMonth() == above.getDayOfMonth();
    boolean differsOnce =
        local.getYear() == above.getYear()
            && (sharesDay || (isEarlier && local.getMonth() == above.getMonth()));
    LocalDateTime corrected = differsOnce ? local.with(above) : local.withYear(above.getYear());
    LocalDate latest =
        next.resolve(Boolean.TRUE.equals(defaults.isDayFirst())).orElse(LocalDate.MIN);
    boolean fits =
        !corrected.equals(local)
            && (isSoonAfter(before, corrected)
                || (isEarlier && !differsOnce && !corrected.toLocalDate().isBefore(above)))
            && !corrected.toLocalDate().isAfter(latest)
            && (isEarlier
                || (WrittenDate.of(above).equals(title) && !latest.isAfter(above.plusDays(1))));
    if (fits) {
      String text = "does not fit the rows around it, and is read as %s; check the date";
      warn(entry, text.formatted(corrected.toLocalDate()));
      lastWritten = WrittenDate.of(corrected.toLocalDate());
    }
    return fits ? corrected : local;
  }

  /** Sets the day of an entry, and returns whether it is stated or continues from the last row. */
  private boolean selectDay(Entry entry) {
    WrittenDate above = entry.fields().context().date();
    WrittenDate inherited = Objects.equals(above, heading) ? null : above;
    WrittenDate written = entry.date() != null ? entry.date() : inherited;
    if (written != null) {
      WrittenDate yearFrom =
          lastWritten != null && Objects.equals(above, heading) ? lastWritten : above;
      day = dayOf(Objects.requireNonNull(new TimeContext(yearFrom, "").withDate(written).date()));
      heading = above;
    } else if (day == null) {
      if (defaults.date() == null) {
        throw new MissingContextException(
            "date", "has no date; add one to the row or a heading, or use --date YYYY-MM-DD");
      }
      day = dayOf(defaults.date());
      if (!defaults.isDateCertain()) {
        records.isDateAssumed = true;
        warn(entry, "has no date, and is read as %s; give another with --date".formatted(day));
      }
    }
    return written != null;
  }

  private LocalDate dayOf(WrittenDate written) {
    if (written.year() == 0 && defaults.year() == 0) {
      throw new MissingContextException(
          "year", "has no year; add one, or give the date of the incident with --date YYYY-MM-DD");
    }
    WrittenDate date = written.year() == 0 ? written.inYear(defaults.year()) : written;
    lastWritten = date;
    if (date.isAmbiguous() && defaults.isDayFirst() == null) {
      throw new MissingContextException(
          "day",
          "could be on %s or %s; give the right date with --date"
              .formatted(
                  date.resolve(/* isDayFirst= */ false).map(LocalDate::toString).orElse("?"),
                  date.resolve(/* isDayFirst= */ true).map(LocalDate::toString).orElse("?")));
    }
    return date.resolve(Boolean.TRUE.equals(defaults.isDayFirst()))
        .orElseThrow(
            () -> new DateTimeException("is not on a day of the calendar; check the date"));
  }

  private void warn(Entry entry, String message) {
    records.warn(entry.fields().line(), entry.fields().text(Columns.DATETIME) + " " + message);
  }
}

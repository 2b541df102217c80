package dev.skew.rehearse.incident.read;

import static dev.skew.rehearse.incident.read.Columns.DATETIME;

import dev.skew.kernel.text.TimeZones;
import dev.skew.kernel.text.Timestamp;
import dev.skew.kernel.text.WrittenDate;
import dev.skew.kernel.text.YamlNodes;
import dev.skew.rehearse.incident.read.SourceRecord.Field;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Resolves the written times of one file to timestamps, using headings, neighbors and options. */
final class TimeResolver {

  /** A time that is at most this much earlier than the row above is out of order. */
  private static final Duration MAX_DISORDER = Duration.ofHours(2);

  /** One that is at least this much earlier is on the next day. */
  private static final Duration MIN_ROLLOVER = Duration.ofHours(12);

  private final TimelineReader.Options options;
  private final FileRecords records;
  private final List<Entry> entries = new ArrayList<>();
  private final Set<String> reported = new HashSet<>();
  private final Duration step;
  private final String onlyZone;
  private final @Nullable Boolean isDayFirst;

  private @Nullable WrittenDate heading;
  private @Nullable WrittenDate lastWritten;
  private @Nullable LocalDate day;
  private @Nullable Instant previous;
  private boolean wasTwelveHour;

  /** A record with a readable time. {@code date} is that of the row itself. */
  private record Entry(
      int index, SourceRecord fields, Timestamp written, @Nullable WrittenDate date, String zone) {}

  /** A problem that one fix solves for all rows, so it is reported once. */
  private static final class MissingContextException extends DateTimeException {
    private static final long serialVersionUID = 1L;

    MissingContextException(String message) {
      super(message);
    }
  }

  TimeResolver(FileRecords records, TimelineReader.Options options) {
    this.records = records;
    this.options = options;
    for (int i = 0; i < records.all().size(); i++) {
      parse(i, records.all().get(i));
    }
    List<String> zones =
        entries.stream().map(Entry::zone).filter(zone -> !zone.isEmpty()).distinct().toList();
    this.onlyZone = zones.size() == 1 ? zones.get(0) : "";
    this.step = Duration.ofDays(isNewestFirst() ? -1 : 1);
    this.isDayFirst = findOrder();
  }

  private void parse(int index, SourceRecord fields) {
    String text = fields.text(DATETIME);
    if (fields.get(DATETIME) == null) {
      return;
    }
    Timestamp written = Timestamp.parse(text).orElse(null);
    String dateText = fields.text(Columns.DATE);
    Timestamp date = dateText.isEmpty() ? Timestamp.NONE : Timestamp.parse(dateText).orElse(null);
    if (written == null) {
      reject(
          fields,
          "must be a timestamp such as 2018-10-21T22:52:00Z, got " + YamlNodes.shorten(text));
    } else if (date == null && written.date() == null) {
      reject(fields, "must have a date such as 2018-10-21, got " + YamlNodes.shorten(dateText));
    } else {
      String zone =
          Stream.of(written.zone(), fields.text(Columns.ZONE), fields.context().zone())
              .filter(name -> !name.isEmpty())
              .findFirst()
              .orElse("");
      WrittenDate own = written.date() != null || date == null ? written.date() : date.date();
      entries.add(new Entry(index, fields, written, own, zone));
      if (!written.until().isEmpty()) {
        fields.put(
            Columns.MESSAGE, fields.text(Columns.MESSAGE) + " (until " + written.until() + ")");
      }
    }
  }

  /** Whether most times go back from row to row, by the shorter way round the clock. */
  private boolean isNewestFirst() {
    int balance = 0;
    for (int i = 1; i < entries.size(); i++) {
      LocalTime from = entries.get(i - 1).written().time();
      LocalTime to = entries.get(i).written().time();
      if (from != null && to != null && !from.equals(to)) {
        balance +=
            Math.floorMod(to.toSecondOfDay() - from.toSecondOfDay(), 86_400)
                    > 86_400 - MAX_DISORDER.toSeconds()
                ? -1
                : 1;
      }
    }
    return balance < 0;
  }

  /** Whether dates such as 3/5/2024 start with the day; null if unknown. */
  private @Nullable Boolean findOrder() {
    List<WrittenDate> dates =
        entries.stream()
            .flatMap(entry -> Stream.of(entry.fields().context().date(), entry.date()))
            .filter(Objects::nonNull)
            .toList();
    List<WrittenDate> open = dates.stream().filter(WrittenDate::isOrderUnknown).toList();
    if (open.stream().anyMatch(date -> date.month() > 12 || date.day() > 12)) {
      return open.stream().anyMatch(WrittenDate::requiresDayFirst);
    }
    LocalDate known =
        options.date() != null
            ? options.date()
            : dates.stream()
                .filter(date -> !date.isOrderUnknown() && date.year() > 0)
                .flatMap(date -> date.resolve(false).stream())
                .findFirst()
                .orElse(null);
    WrittenDate first = open.stream().filter(WrittenDate::isAmbiguous).findFirst().orElse(null);
    if (known == null || first == null) {
      return null;
    }
    WrittenDate dated = first.year() > 0 ? first : first.inYear(known.getYear());
    return distance(dated, true, known) < distance(dated, false, known);
  }

  private static long distance(WrittenDate date, boolean isDayFirst, LocalDate known) {
    return date.resolve(isDayFirst)
        .map(day -> Math.abs(ChronoUnit.DAYS.between(day, known)))
        .orElse(Long.MAX_VALUE);
  }

  /** The timestamp of each record; null if it is missing or invalid. */
  List<@Nullable Instant> resolve() {
    List<@Nullable Instant> instants = new ArrayList<>();
    records.all().forEach(record -> instants.add(null));
    // In a newest-first list without dates, the date of the heading is that of the last row.
    boolean isBackward =
        step.isNegative() && entries.stream().allMatch(entry -> entry.date() == null);
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(isBackward ? entries.size() - 1 - i : i);
      try {
        instants.set(entry.index(), resolve(entry, isBackward ? step.abs() : step));
      } catch (MissingContextException e) {
        if (reported.add(String.valueOf(e.getMessage()).split(" ", 4)[2])) {
          reject(entry.fields(), String.valueOf(e.getMessage()));
        }
      } catch (DateTimeException e) {
        reject(entry.fields(), entry.fields().text(DATETIME) + " " + e.getMessage());
      }
    }
    return instants;
  }

  private Instant resolve(Entry entry, Duration direction) {
    LocalTime time = entry.written().time();
    if (time == null) {
      records.warnOnce(entry.fields().line(), "rows with a date and no time are placed at 00:00");
      time = LocalTime.MIDNIGHT;
    } else if (wasTwelveHour
        && !entry.written().isTwelveHour()
        && time.getHour() >= 1
        && time.getHour() < 12) {
      throw new DateTimeException("has no AM or PM, unlike the row above; add it");
    }
    wasTwelveHour = entry.written().isTwelveHour();
    boolean isStated = selectDay(entry);
    LocalDate date = Objects.requireNonNull(day);
    ZoneId zone = zone(entry, date.atTime(time).toString());
    Instant instant = Timestamp.instant(date.atTime(time), zone);
    if (!isStated
        && previous != null
        && passesMidnight(Duration.between(instant, previous), direction)) {
      day = date.plusDays(direction.toDays());
      instant = Timestamp.instant(day.atTime(time), zone);
    }
    previous = instant;
    check(entry, instant);
    return instant;
  }

  private static boolean passesMidnight(Duration earlierBy, Duration direction) {
    Duration back = direction.isNegative() ? earlierBy.negated() : earlierBy;
    if (back.compareTo(MAX_DISORDER) > 0 && back.compareTo(MIN_ROLLOVER) < 0) {
      throw new DateTimeException(
          "is either out of order or on another day than the row before; add its date");
    }
    return back.compareTo(MIN_ROLLOVER) >= 0;
  }

  /** Sets the day of an entry, and returns whether it is stated or continues from the last row. */
  private boolean selectDay(Entry entry) {
    WrittenDate above = entry.fields().context().date();
    WrittenDate written =
        entry.date() != null ? entry.date() : Objects.equals(above, heading) ? null : above;
    if (written == null && day == null) {
      day = options.date();
      if (day == null) {
        throw new MissingContextException(
            "has no date; add one to the row or a heading, or use --date YYYY-MM-DD");
      }
    }
    if (written != null) {
      WrittenDate yearFrom =
          lastWritten != null && Objects.equals(above, heading) ? lastWritten : above;
      lastWritten = new TimeContext(yearFrom, "").withDate(written).date();
      day = dayOf(Objects.requireNonNull(lastWritten));
      heading = above;
    }
    return written != null;
  }

  private LocalDate dayOf(WrittenDate written) {
    WrittenDate date = written;
    if (date.year() == 0) {
      LocalDate given = options.date();
      if (given == null) {
        throw new MissingContextException(
            "has no year; add one, or give the date of the incident with --date YYYY-MM-DD");
      }
      date = date.inYear(given.getYear());
      lastWritten = date;
    }
    if (date.isAmbiguous() && isDayFirst == null) {
      throw new MissingContextException(
          "could be on %s or %s; give the right date with --date"
              .formatted(
                  date.resolve(false).map(LocalDate::toString).orElse("?"),
                  date.resolve(true).map(LocalDate::toString).orElse("?")));
    }
    return date.resolve(Boolean.TRUE.equals(isDayFirst))
        .orElseThrow(
            () -> new DateTimeException("is not on a day of the calendar; check the date"));
  }

  private ZoneId zone(Entry entry, String local) {
    ZoneId given = options.zone();
    boolean mayBorrow = given == null && entry.written().date() == null;
    String name = entry.zone().isEmpty() && mayBorrow ? onlyZone : entry.zone();
    if (given != null && (name.isEmpty() || TimeZones.isAmbiguous(name))) {
      return given;
    }
    if (name.isEmpty()) {
      String full = local.length() == 16 ? local + ":00" : local;
      throw new MissingContextException(
          "has no time zone; use %sZ for UTC, or name the zone with --zone, such as --zone UTC or --zone America/New_York"
              .formatted(full));
    }
    if (TimeZones.isAmbiguous(name)) {
      throw new MissingContextException(
          "is in %s, which several time zones are called; name the zone with --zone, such as --zone Asia/Kolkata"
              .formatted(name));
    }
    return TimeZones.of(name)
        .orElseThrow(
            () ->
                new DateTimeException(
                    "has the unknown time zone "
                        + YamlNodes.shorten(name)
                        + "; use a name such as UTC or Europe/Paris"));
  }

  private void check(Entry entry, Instant instant) {
    if (instant.isAfter(options.now())) {
      throw new DateTimeException("is in the future; check the date and time zone");
    }
    TimeZones.regionOfStandardTime(entry.zone())
        .filter(region -> region.getRules().isDaylightSavings(instant))
        .ifPresent(
            region ->
                records.warnOnce(
                    entry.fields().line(),
                    "%s is read as standard time, although %s had summer time on that date; check the zone"
                        .formatted(entry.zone(), region)));
  }

  private void reject(SourceRecord fields, String message) {
    Field field = Objects.requireNonNull(fields.get(DATETIME));
    records.error(field.line(), field.column(), DATETIME, message);
  }
}

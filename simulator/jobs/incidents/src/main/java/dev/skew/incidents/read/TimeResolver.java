package dev.skew.incidents.read;

import static dev.skew.incidents.read.Columns.DATETIME;

import dev.skew.kernel.text.TimeZones;
import dev.skew.kernel.text.Timestamp;
import dev.skew.kernel.text.WrittenDate;
import dev.skew.kernel.text.YamlNodes;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Resolves the written times of one file to timestamps, using headings, neighbors and options. */
final class TimeResolver {
  private final TimelineReader.Options options;
  private final FileRecords records;
  private final List<Entry> entries = new ArrayList<>();
  private final Map<Integer, Instant> instants = new HashMap<>();

  /** Why a record has no time, by its index. */
  private final Map<Integer, DateTimeException> failures = new HashMap<>();

  private final Set<String> reportedSubjects = new HashSet<>();

  private @Nullable ZoneId zone;

  /** A record with a readable time. {@code date} is that of the row itself. */
  record Entry(
      int index, SourceRecord fields, Timestamp written, @Nullable WrittenDate date, String zone) {}

  /** A problem that one fix solves for all rows, so it is reported once. */
  static final class MissingContextException extends DateTimeException {
    private static final long serialVersionUID = 1L;

    /** What is missing. Problems with the same subject have the same fix. */
    private final String subject;

    MissingContextException(String subject, String message) {
      super(message);
      this.subject = subject;
    }
  }

  TimeResolver(FileRecords records, TimelineReader.Options options) {
    this.records = records;
    this.options = options;
  }

  /**
   * Passes on each record that is not left out, with its timestamp unless that is missing or
   * invalid.
   *
   * @return the zone of the first row that was resolved
   */
  ZoneId resolve(BiConsumer<SourceRecord, @Nullable Instant> rows) {
    for (int i = 0; i < records.all.size(); i++) {
      try {
        parse(i, records.all.get(i));
      } catch (DateTimeException e) {
        failures.put(i, e);
      }
    }
    Map<Integer, List<Entry>> lists = new TreeMap<>();
    for (Entry entry : entries) {
      int line = entry.fields().line();
      int list = records.isAside(line) ? records.listOf(line) : 0;
      lists.computeIfAbsent(list, key -> new ArrayList<>()).add(entry);
    }
    Boolean isDayFirst = findOrder();
    lists.values().forEach(list -> resolve(list, defaults(list, isDayFirst)));
    compareYears();
    for (int i = 0; i < records.all.size(); i++) {
      DateTimeException failure = failures.get(i);
      if (failure == null || report(records.all.get(i), failure)) {
        rows.accept(records.all.get(i), instants.get(i));
      }
    }
    return zone == null ? ZoneOffset.UTC : zone;
  }

  private void parse(int index, SourceRecord fields) {
    if (records.isHandwritten()) {
      TimeCells.normalize(fields);
    }
    String text = fields.text(DATETIME);
    if (fields.get(DATETIME) == null) {
      return;
    }
    Timestamp written = Timestamp.parse(text).orElse(null);
    if (written == null) {
      throw new DateTimeException(
          "must be a timestamp such as 2018-10-21T22:52:00Z, got " + YamlNodes.shorten(text));
    }
    String dateText = fields.text(Columns.DATE);
    Timestamp date = dateText.isEmpty() ? Timestamp.NONE : Timestamp.parse(dateText).orElse(null);
    if (date == null && written.date() == null) {
      throw new DateTimeException(
          "must have a date such as 2018-10-21, got " + YamlNodes.shorten(dateText));
    }
    String name =
        Stream.of(written.zone(), fields.text(Columns.ZONE), fields.context().zone())
            .filter(each -> !each.isEmpty())
            .findFirst()
            .orElse("");
    WrittenDate own = written.date() != null || date == null ? written.date() : date.date();
    entries.add(new Entry(index, fields, written, own, name));
    if (!written.until().isEmpty()) {
      fields.put(
          Columns.MESSAGE, fields.text(Columns.MESSAGE) + " (until " + written.until() + ")");
    }
  }

  private void resolve(List<Entry> list, DayResolver.Defaults defaults) {
    int direction = isNewestFirst(list) ? -1 : 1;
    // In a newest-first list without dates, the date of the heading is that of the last row.
    if (direction < 0 && list.stream().allMatch(entry -> entry.date() == null)) {
      Collections.reverse(list);
      direction = 1;
    }
    ZoneResolver zones = new ZoneResolver(list, entries, records, options);
    DayResolver days = new DayResolver(list, direction, defaults, records);
    for (int i = 0; i < list.size(); i++) {
      Entry entry = list.get(i);
      try {
        Instant instant = days.resolve(i, zones);
        if (instant.isAfter(options.now())) {
          throw new DateTimeException("is in the future; check the date and time zone");
        }
        instants.put(entry.index(), instant);
        addPeriod(entry, instant, zones, defaults.isDayFirst());
        if (zone == null) {
          zone = zones.of(entry, instant.atOffset(ZoneOffset.UTC).toLocalDateTime());
        }
      } catch (MissingContextException e) {
        failures.put(entry.index(), e);
      } catch (DateTimeException e) {
        failures.put(
            entry.index(),
            new DateTimeException(entry.fields().text(DATETIME) + " " + e.getMessage()));
      }
    }
  }

  /** Notes a row with a usable end, which takes a missing date or zone from the start. */
  private void addPeriod(
      Entry entry, Instant start, ZoneResolver zones, @Nullable Boolean isDayFirst) {
    SourceRecord fields = entry.fields();
    Timestamp end =
        fields.get(Columns.END) == null
            ? Timestamp.NONE
            : Timestamp.parse(fields.text(Columns.END)).orElse(Timestamp.NONE);
    LocalTime time = end.time();
    WrittenDate date = end.date();
    if (time == null
        || entry.written().time() == null
        || (date != null && date.isAmbiguous() && isDayFirst == null)) {
      return;
    }
    ZoneId ofStart = zones.of(entry, start.atOffset(ZoneOffset.UTC).toLocalDateTime());
    ZonedDateTime from = start.atZone(TimeZones.of(end.zone(), ofStart).orElse(ofStart));
    Optional<LocalDate> day =
        date == null
            ? Optional.of(from.toLocalDate().plusDays(time.isBefore(from.toLocalTime()) ? 1 : 0))
            : (date.year() == 0 ? date.inYear(from.getYear()) : date)
                .resolve(Boolean.TRUE.equals(isDayFirst));
    String title = (fields.text("incident") + " " + fields.text(Columns.SUBJECT)).strip();
    day.map(each -> each.atTime(time).atZone(from.getZone()).toInstant())
        .filter(start::isBefore)
        .ifPresent(
            to -> records.periods.add(new Period(records.file, fields.line(), start, to, title)));
  }

  /** Warns if the rows are on the day of the title, but all in another year. */
  private void compareYears() {
    WrittenDate title = records.header().date();
    if (title == null || title.year() == 0) {
      return;
    }
    if (entries.stream()
        .map(Entry::date)
        .anyMatch(date -> date != null && (date.year() == 0 || date.year() == title.year()))) {
      return;
    }
    for (Entry entry : entries) {
      WrittenDate date = entry.date();
      if (date != null && date.month() == title.month() && date.day() == title.day()) {
        String text = "%s is not in %d, the year of the title or file name; check the dates";
        records.warn(
            entry.fields().line(), text.formatted(entry.fields().text(DATETIME), title.year()));
        return;
      }
    }
  }

  /** Whether most times go back from row to row, by the shorter way round the clock. */
  private static boolean isNewestFirst(List<Entry> list) {
    int balance = 0;
    for (int i = 1; i < list.size(); i++) {
      LocalTime from = list.get(i - 1).written().time();
      LocalTime to = list.get(i).written().time();
      if (from != null && to != null && !from.equals(to)) {
        int seconds = Math.floorMod(from.toSecondOfDay() - to.toSecondOfDay(), 86_400);
        balance += seconds < DayResolver.MAX_DISORDER.toSeconds() ? -1 : 1;
      }
    }
    return balance < 0;
  }

  private static Stream<WrittenDate> dates(List<Entry> list) {
    return list.stream()
        .flatMap(entry -> Stream.of(entry.fields().context().date(), entry.date()))
        .filter(Objects::nonNull);
  }

  private DayResolver.Defaults defaults(List<Entry> list, @Nullable Boolean isDayFirst) {
    LocalDate given = options.date();
    if (given != null) {
      return new DayResolver.Defaults(WrittenDate.of(given), true, given.getYear(), isDayFirst);
    }
    Header header = records.header();
    WrittenDate ofRows = dates(entries).filter(date -> date.year() > 0).findFirst().orElse(null);
    boolean mayBorrow = header.date() == null && dates(list).findAny().isEmpty();
    return new DayResolver.Defaults(
        mayBorrow ? ofRows : header.date(),
        header.isDateCertain(),
        header.year() > 0 || ofRows == null ? header.year() : ofRows.year(),
        isDayFirst);
  }

  /** Whether dates such as 3/5/2024 start with the day; null if unknown. */
  private @Nullable Boolean findOrder() {
    List<WrittenDate> dates =
        Stream.concat(dates(entries), Stream.ofNullable(records.header().date())).toList();
    List<WrittenDate> open = dates.stream().filter(WrittenDate::isOrderUnknown).toList();
    if (open.stream().anyMatch(date -> date.month() > 12 || date.day() > 12)) {
      return open.stream().anyMatch(WrittenDate::requiresDayFirst);
    }
    LocalDate known =
        options.date() != null
            ? options.date()
            : dates.stream()
                .filter(date -> !date.isOrderUnknown() && date.year() > 0)
                .flatMap(date -> date.resolve(/* isDayFirst= */ false).stream())
                .findFirst()
                .orElse(null);
    WrittenDate first = open.stream().filter(WrittenDate::isAmbiguous).findFirst().orElse(null);
    if (known == null || first == null) {
      return orderBySpan(open);
    }
    WrittenDate dated = first.year() > 0 ? first : first.inYear(known.getYear());
    return distance(dated, true, known) < distance(dated, false, known);
  }

  /** The rows of a postmortem are days apart rather than on the same day of several months. */
  private @Nullable Boolean orderBySpan(List<WrittenDate> dates) {
    long firsts = dates.stream().map(WrittenDate::month).distinct().count();
    long seconds = dates.stream().map(WrittenDate::day).distinct().count();
    if (!records.isHandwritten() || options.isCombined() || (firsts > 1) == (seconds > 1)) {

      return null;
    }
    records.warn(
        entries.get(0).fields().line(),
        "dates are read with the %s first, which puts them in one month; give the date with --date if that is wrong"
            .formatted(firsts > 1 ? "day" : "month"));
    return firsts > 1;
  }

  private static long distance(WrittenDate date, boolean isDayFirst, LocalDate known) {
    return date.resolve(isDayFirst)
        .map(day -> Math.abs(ChronoUnit.DAYS.between(day, known)))
        .orElse(Long.MAX_VALUE);
  }

  /**
   * Reports a failure, and returns whether the record stays. A few unusable rows do not reject what
   * people wrote, unless they have a command.
   */
  private boolean report(SourceRecord fields, DateTimeException failure) {
    boolean isUsable =
        records.isHandwritten()
            && records.all.size() - failures.size() >= Math.min(2, failures.size());
    String message = String.valueOf(failure.getMessage());
    String shared = failure instanceof MissingContextException missing ? missing.subject : null;
    if (isUsable
        && (shared == null || records.isAside(fields.line()))
        && fields.get("fault") == null) {
      String subject = message.startsWith("must ") || shared != null ? "its time " : "";
      records.warn(fields.line(), "row is left out: " + subject + message);
      return false;
    }
    if (shared == null || reportedSubjects.add(shared)) {
      records.error(Objects.requireNonNull(fields.get(DATETIME)), DATETIME, message);
    }
    return true;
  }
}

package dev.skew.rehearse.incident.impact;

import dev.skew.kernel.Searches;
import dev.skew.kernel.text.TimeZones;
import dev.skew.kernel.text.Timestamp;
import dev.skew.kernel.text.WrittenDate;
import dev.skew.rehearse.incident.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts written times to offsets of a timeline. */
record Clock(Timeline timeline) {

  /** Offsets must fit a long, with room for arithmetic. */
  private static final Duration MAX_OFFSET = Duration.ofDays(36_500);

  /**
   * The offset of a time. What its date lacks is chosen so that it is nearest to a row.
   *
   * @param zone applies if the time has none
   * @return empty if the rows have no dates, or the time is invalid
   */
  Optional<Long> offset(Timestamp written, ZoneId zone) {
    Instant origin = timeline.start().orElse(null);
    LocalTime time = written.time();
    ZoneId in =
        written.zone().isEmpty()
            ? zone
            : TimeZones.of(written.zone(), timeline.zone()).orElse(null);
    if (origin == null || time == null || in == null) {
      return Optional.empty();
    }
    return days(written.date(), origin, in)
        .map(day -> Duration.between(origin, day.atTime(time).atZone(in).toInstant()))
        .filter(offset -> offset.abs().compareTo(MAX_OFFSET) < 0)
        .map(Duration::toNanos)
        .min(Comparator.comparingLong(this::distance));
  }

  private Stream<LocalDate> days(@Nullable WrittenDate date, Instant origin, ZoneId zone) {
    int count = timeline.rows().size();
    Stream<LocalDate> ofRows =
        IntStream.iterate(0, row -> row < count, row -> row + 1 + count / 100)
            .mapToObj(row -> LocalDate.ofInstant(origin.plusNanos(at(row)), zone))
            .distinct();
    return date == null
        ? ofRows.flatMap(day -> Stream.of(day, day.minusDays(1), day.plusDays(1)))
        : ofRows
            .map(day -> date.year() > 0 ? date : date.inYear(day.getYear()))
            .flatMap(day -> Stream.concat(day.resolve(false).stream(), day.resolve(true).stream()));
  }

  long at(int row) {
    return timeline.rows().get(row).offsetNanos();
  }

  /** The first row that has this offset; -1 if none has. */
  int rowAt(long offset) {
    int row = firstFrom(offset);
    return row < timeline.rows().size() && at(row) == offset ? row : -1;
  }

  /** Whether a row lies in a range, without its end. */
  boolean hasRow(long from, long to) {
    return firstFrom(from) < firstFrom(to);
  }

  /** The first row at or after an offset; the number of rows if there is none. */
  int firstFrom(long offset) {
    return Searches.partitionPoint(timeline.rows().size(), i -> at(i) < offset);
  }

  /** The time from an offset to the nearest row. */
  long distance(long offset) {
    int next = firstFrom(offset);
    return IntStream.of(next - 1, next)
        .filter(row -> row >= 0 && row < timeline.rows().size())
        .mapToLong(row -> Math.abs(offset - at(row)))
        .min()
        .orElse(0);
  }
}

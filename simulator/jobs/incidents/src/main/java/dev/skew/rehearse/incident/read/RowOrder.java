package dev.skew.rehearse.incident.read;

import dev.skew.kernel.text.Problems;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Seconds;
import dev.skew.rehearse.incident.read.RowReader.UnresolvedRow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Gives the rows of one incident both offsets and dates, and sorts them. */
final class RowOrder {

  private static final double NANOS = 1e9;

  private RowOrder() {}

  static List<Row> sort(List<UnresolvedRow> dated, FileRecords records) {
    Instant start = start(dated);
    List<Row> rows =
        new ArrayList<>(dated.stream().map(each -> at(each, start, records.problems())).toList());
    List<Row> late = new ArrayList<>();
    boolean isAscending = false;
    for (int i = 1; i < rows.size(); i++) {
      Row row = rows.get(i);
      long gap = row.offsetNanos() - rows.get(i - 1).offsetNanos();
      isAscending |= gap > 0;
      // The series of one response follow each other.
      int above = rows.get(i - 1).line();
      if (gap < 0
          && row.line() != above
          && records.listOf(above) == records.listOf(row.line())
          && !records.isAside(above)) {
        late.add(row);
      }
    }
    // Pagers list the newest first.
    if (isAscending) {
      late.forEach(row -> records.warn(row.line(), "row is out of order; sorted by time"));
    }
    rows.sort(Comparator.comparingLong(Row::offsetNanos));
    return rows;
  }

  /** The time of offset 0, or null if no row has a date. */
  private static @Nullable Instant start(List<UnresolvedRow> rows) {
    Instant earliest = null;
    for (UnresolvedRow each : rows) {
      Instant datetime = each.row().datetime();
      Double offset = each.offsetSeconds();
      if (datetime != null && offset != null) {
        return datetime.minusNanos(nanos(offset));
      }
      if (datetime != null && (earliest == null || datetime.isBefore(earliest))) {
        earliest = datetime;
      }
    }
    return earliest;
  }

  private static Row at(UnresolvedRow dated, @Nullable Instant start, Problems problems) {
    Row row = dated.row();
    Instant datetime = row.datetime();
    long sinceStartNanos =
        datetime == null || start == null ? 0 : Duration.between(start, datetime).toNanos();
    Double offset = dated.offsetSeconds();
    if (offset == null) {
      return row.moved(row.incident(), datetime, sinceStartNanos);
    }
    if (datetime != null && Math.abs(nanos(offset) - sinceStartNanos) >= NANOS) {
      problems.add(
          row.line(),
          1,
          "offset_s",
          "is %s, but datetime implies %s; correct or remove one of them"
              .formatted(Seconds.text(nanos(offset)), Seconds.text(sinceStartNanos)));
    }
    Instant dateOfOffset = start == null ? null : start.plusNanos(nanos(offset));
    return row.moved(row.incident(), datetime == null ? dateOfOffset : datetime, nanos(offset));
  }

  private static long nanos(double seconds) {
    return Math.round(seconds * NANOS);
  }
}

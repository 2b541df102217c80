package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.Row;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.LongStream;

/**
 * The part of an incident that a run covers, in real time.
 *
 * @param originNanos the offset in the incident of virtual time 0
 */
record IncidentWindow(long originNanos, Duration duration) {

  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private static final long WARM_UP_NANOS = 2 * MINUTE;
  private static final long COOL_DOWN_NANOS = 5 * MINUTE;

  /** In a longer timeline, annotations more than this long after the first command are omitted. */
  private static final long MAX_ANNOTATED_NANOS = Duration.ofDays(7).toNanos();

  private static final long MAX_DURATION_NANOS = Duration.ofDays(30).toNanos();

  /** Covers the rows and the entries, with time for a first election and for the last effects. */
  static IncidentWindow of(List<Row> rows, List<DraftEntry> entries) {
    LongSummaryStatistics needed =
        entries.stream()
            .flatMapToLong(entry -> LongStream.of(entry.atNanos(), entry.lastNanos()))
            .summaryStatistics();
    LongSummaryStatistics all = rows.stream().mapToLong(Row::offsetNanos).summaryStatistics();
    all.combine(needed);
    if (all.getCount() == 0) {
      return covering(0, 0);
    }
    if (all.getMax() - all.getMin() <= MAX_ANNOTATED_NANOS) {
      return covering(all.getMin(), all.getMax());
    }
    long first = entries.isEmpty() ? all.getMin() : needed.getMin();
    long lastRow =
        rows.stream()
            .mapToLong(Row::offsetNanos)
            .filter(at -> at - first <= MAX_ANNOTATED_NANOS)
            .max()
            .orElse(first);
    return covering(
        first, Math.min(first + MAX_DURATION_NANOS, Math.max(lastRow, needed.getMax())));
  }

  private static IncidentWindow covering(long firstNanos, long lastNanos) {
    long minutes = (lastNanos - firstNanos + WARM_UP_NANOS + COOL_DOWN_NANOS + MINUTE - 1) / MINUTE;
    return new IncidentWindow(firstNanos - WARM_UP_NANOS, Duration.ofMinutes(minutes));
  }

  long virtualNanos(long offsetNanos) {
    return offsetNanos - originNanos;
  }

  boolean contains(long offsetNanos) {
    return offsetNanos >= originNanos && virtualNanos(offsetNanos) < duration.toNanos();
  }
}

package dev.skew.incidents.document;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.incident.Timeline;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import java.util.function.LongUnaryOperator;

/**
 * Converts between the offsets of a timeline and virtual time, which differ by more than a constant
 * if the scenario compresses time. It interpolates between rows, and extrapolates in real time.
 */
public final class IncidentClock {

  private final NavigableMap<Long, Long> virtualByOffset = new TreeMap<>();
  private final NavigableMap<Long, Long> offsetByVirtual = new TreeMap<>();

  /** Takes the virtual time of each row, by the row's offset. */
  IncidentClock(Map<Long, Long> rows) {
    virtualByOffset.putAll(rows);
    virtualByOffset.forEach((offset, virtual) -> offsetByVirtual.putIfAbsent(virtual, offset));
  }

  /** Takes the virtual time of each row, by the row's index. */
  static IncidentClock of(Timeline timeline, IntToLongFunction virtualNanos) {
    Map<Long, Long> rows = new TreeMap<>();
    for (int i = 0; i < timeline.rows().size(); i++) {
      rows.put(timeline.rows().get(i).offsetNanos(), virtualNanos.applyAsLong(i));
    }
    return new IncidentClock(rows);
  }

  static IncidentClock ofOffsets(Timeline timeline, LongUnaryOperator virtualNanos) {
    return of(timeline, row -> virtualNanos.applyAsLong(timeline.rows().get(row).offsetNanos()));
  }

  public long virtualNanos(long offsetNanos) {
    return interpolate(virtualByOffset, offsetNanos);
  }

  public long offsetNanos(long virtualNanos) {
    return interpolate(offsetByVirtual, virtualNanos);
  }

  public boolean isCompressed() {
    long lead = virtualNanos(0);
    return virtualByOffset.entrySet().stream()
        .anyMatch(row -> Math.abs(row.getValue() - row.getKey() - lead) > SimTime.SECOND);
  }

  private static long interpolate(NavigableMap<Long, Long> points, long x) {
    Map.Entry<Long, Long> before = points.floorEntry(x);
    Map.Entry<Long, Long> after = points.higherEntry(x);
    if (before == null || after == null) {
      Map.Entry<Long, Long> nearest = before == null ? after : before;
      return nearest == null ? x : nearest.getValue() + x - nearest.getKey();
    }
    double fraction = (double) (x - before.getKey()) / (after.getKey() - before.getKey());
    return before.getValue() + Math.round(fraction * (after.getValue() - before.getValue()));
  }
}

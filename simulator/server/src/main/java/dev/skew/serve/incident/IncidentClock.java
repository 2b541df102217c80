package dev.skew.serve.incident;

import dev.skew.kernel.SimTime;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Converts between the offsets of a timeline and virtual time, which differ by more than a constant
 * if the scenario compresses time. It interpolates between rows, and extrapolates in real time.
 */
final class IncidentClock {

  private final NavigableMap<Long, Long> virtualByOffset = new TreeMap<>();
  private final NavigableMap<Long, Long> offsetByVirtual = new TreeMap<>();

  /** Takes the virtual time of each row, by the row's offset. */
  IncidentClock(Map<Long, Long> rows) {
    virtualByOffset.putAll(rows);
    virtualByOffset.forEach((offset, virtual) -> offsetByVirtual.putIfAbsent(virtual, offset));
  }

  long virtualNanos(long offsetNanos) {
    return interpolate(virtualByOffset, offsetNanos);
  }

  long offsetNanos(long virtualNanos) {
    return interpolate(offsetByVirtual, virtualNanos);
  }

  boolean isCompressed() {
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

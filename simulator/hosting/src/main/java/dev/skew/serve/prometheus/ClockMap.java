package dev.skew.serve.prometheus;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;

/**
 * Converts between wall-clock time and a sandbox's virtual time. The mapping is piecewise linear
 * between anchors, and has speed 1 before the first. Supports a single writer.
 *
 * <p>At speed 1, dashboards behave as with a real Prometheus. At other speeds:
 *
 * <p>Start, end, step and result timestamps are in wall time, with millisecond resolution. Each
 * point is the query's value at the corresponding virtual time, so 15 minutes at 10x show 150
 * virtual minutes, and a paused sandbox draws a flat line.
 *
 * <p>A fast-forward keeps its length: it ends at the wall time at which it happened, and all
 * earlier history moves accordingly.
 *
 * <p>Times in expressions are virtual: {@code [5m]}, {@code offset}, {@code @}, {@code time()} and
 * {@code timestamp()}. Rates are therefore per virtual second, and rules keep their meaning.
 *
 * <p>A window derived from the wall step, such as {@code $__rate_interval}, must be multiplied by
 * the speed. At 10x, a step of 15 s is 150 virtual seconds, of which {@code rate(x[1m])} covers
 * less than half.
 */
public final class ClockMap {

  /** The year 318857: beyond any query, but small enough to avoid overflow. */
  static final long MAX_MILLIS = 10_000_000_000_000_000L;

  private final List<Anchor> anchors = new ArrayList<>();

  private final long createdMillis;

  /** The latest wall time observed. */
  private long latestMillis;

  /**
   * A pair of corresponding times.
   *
   * @param speed virtual milliseconds per wall millisecond from here on; 0 if paused
   */
  private record Anchor(long wallMillis, long virtualMillis, double speed) {

    Anchor {
      if (!Double.isFinite(speed) || speed < 0) {
        throw new IllegalArgumentException("speed must be 0 or more, got " + speed);
      }
    }
  }

  /** Creates a map with one anchor. Both times are Unix timestamps. */
  public ClockMap(long wallMillis, long virtualMillis, double speed) {
    this.createdMillis = wallMillis;
    this.latestMillis = wallMillis;
    anchors.add(new Anchor(wallMillis, virtualMillis, speed));
  }

  /** The identity mapping, for finished runs and queries in virtual time. */
  public static ClockMap absolute() {
    return new ClockMap(0, 0, 1);
  }

  /**
   * Adds an anchor after a speed change, pause or jump, or when the sandbox has fallen behind. If
   * the wall clock was set back, its latest earlier value is used.
   *
   * @throws IllegalArgumentException if the virtual time precedes the last anchor
   */
  public void anchor(long wallMillis, long virtualMillis, double speed) {
    Anchor last = anchors.get(anchors.size() - 1);
    if (virtualMillis < last.virtualMillis) {
      throw new IllegalArgumentException(
          "virtual time does not go back: %d ms is before %d ms"
              .formatted(virtualMillis, last.virtualMillis));
    }
    latestMillis = Math.max(latestMillis, wallMillis);
    boolean hasSkipped = last.speed == 0 && virtualMillis > last.virtualMillis;
    if (hasSkipped) {
      insertSkipped(virtualMillis - last.virtualMillis);
    }
    if (hasSkipped || speed != last.speed || toVirtual(latestMillis) != virtualMillis) {
      anchors.add(new Anchor(latestMillis, virtualMillis, speed));
    }
  }

  /** Replaces the pause at the end with a period at speed 1 that ends now. */
  private void insertSkipped(long skippedMillis) {
    Anchor pause = anchors.remove(anchors.size() - 1);
    Anchor start = new Anchor(latestMillis - skippedMillis, pause.virtualMillis, 1);
    long shiftMillis = start.wallMillis - pause.wallMillis;
    anchors.replaceAll(
        each -> new Anchor(each.wallMillis + shiftMillis, each.virtualMillis, each.speed));
    boolean continuesLast =
        !anchors.isEmpty()
            && anchors.get(anchors.size() - 1).speed == 1
            && toVirtual(start.wallMillis) == start.virtualMillis;
    if (!continuesLast) {
      anchors.add(start);
    }
  }

  /**
   * Starts over after a replay, so that the replayed history lies in the past, at speed 1. It ends
   * at the given wall time or at the creation of this map, whichever is earlier.
   */
  public void rebase(long wallMillis, long virtualMillis) {
    long endMillis = Math.min(wallMillis, createdMillis);
    anchors.clear();
    anchors.add(new Anchor(endMillis, virtualMillis, 0));
  }

  /**
   * The virtual time at which to evaluate a query. Beyond the run's current time, the speed is at
   * most 1, so a client whose clock is a second ahead queries only a second ahead.
   */
  long toQueryTime(long wallMillis, long nowMillis) {
    long virtualMillis = toVirtual(wallMillis);
    return Math.min(virtualMillis, nowMillis + Math.max(0, wallMillis - toWall(nowMillis)));
  }

  boolean isAbsolute() {
    return anchors.equals(List.of(new Anchor(0, 0, 1)));
  }

  /** The virtual time at a wall time; monotonic. */
  public long toVirtual(long wallMillis) {
    int next = firstAfter(wallMillis, Anchor::wallMillis);
    if (next == 0) {
      return wallMillis - anchors.get(0).wallMillis + anchors.get(0).virtualMillis;
    }
    Anchor from = anchors.get(next - 1);
    double millis = from.virtualMillis + (wallMillis - from.wallMillis) * from.speed;
    boolean isLast = next == anchors.size();
    return Math.min(Math.round(millis), isLast ? MAX_MILLIS : anchors.get(next).virtualMillis);
  }

  /** The wall time at which a virtual time was first reached. */
  public long toWall(long virtualMillis) {
    int next = firstAfter(virtualMillis - 1, Anchor::virtualMillis);
    if (next == 0) {
      return virtualMillis - anchors.get(0).virtualMillis + anchors.get(0).wallMillis;
    }
    Anchor from = anchors.get(next - 1);
    boolean isLast = next == anchors.size();
    if (isLast && from.speed == 0) {
      return from.wallMillis;
    }
    double millis = from.wallMillis + (virtualMillis - from.virtualMillis) / from.speed;
    return Math.min(Math.round(millis), isLast ? MAX_MILLIS : anchors.get(next).wallMillis);
  }

  /** The wall time in RFC 3339. */
  String toWallDate(long virtualMillis) {
    return Instant.ofEpochMilli(toWall(virtualMillis)).toString();
  }

  /** The wall-clock date, or Go's zero time for an event that has not happened. */
  String toWallDate(OptionalLong virtualMillis) {
    return virtualMillis.isPresent()
        ? toWallDate(virtualMillis.getAsLong())
        : "0001-01-01T00:00:00Z";
  }

  /** The index of the first anchor after a time on the given clock. */
  private int firstAfter(long millis, ToLongFunction<Anchor> clock) {
    int low = 0;
    int high = anchors.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (clock.applyAsLong(anchors.get(middle)) <= millis) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}

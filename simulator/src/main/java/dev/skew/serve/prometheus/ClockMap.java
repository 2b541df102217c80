package dev.skew.serve.prometheus;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * What time it was in a sandbox when it was some time on the wall, and the other way round. Virtual
 * time goes on from anchor to anchor, at the speed of each; before the first one both clocks go at
 * the same pace. For one writer.
 *
 * <p>At speed 1 a dashboard reads as it does over a real Prometheus. At others this holds:
 *
 * <ul>
 *   <li>Start, end, step and the times of an answer are wall time. Each point is what the query
 *       yielded in the sandbox at that moment, so that the last 15 minutes follow a sandbox at 10x
 *       and show 150 minutes of it, and a sandbox that stands draws a level line.
 *   <li>What stands in an expression is virtual time: {@code [5m]}, {@code offset}, {@code @}, and
 *       what {@code time()} and {@code timestamp()} yield. So rates are per virtual second, and
 *       rules mean what they say.
 *   <li>A window that was chosen by a wall step is too short by the speed. At 10x and a step of 15
 *       s the points lie 150 virtual seconds apart, and {@code rate(x[1m])} sees less than half of
 *       what happens: windows as long as {@code $__rate_interval} need its length times the speed.
 *   <li>Times are whole milliseconds of the wall, which are as many virtual ones as the speed says.
 * </ul>
 */
public final class ClockMap {

  /** In the year 318857: further than anybody asks, and near enough to calculate with. */
  static final long FAR_MILLIS = 10_000_000_000_000_000L;

  private final List<Anchor> anchors = new ArrayList<>();

  /** The latest time that the wall clock has shown. */
  private long latestMillis;

  /**
   * A moment on both clocks, and how they go on.
   *
   * @param speed virtual milliseconds in one of the wall; 0 where the sandbox stands
   */
  private record Anchor(long wallMillis, long virtualMillis, double speed) {

    Anchor {
      if (!Double.isFinite(speed) || speed < 0) {
        throw new IllegalArgumentException("speed must be 0 or more, got " + speed);
      }
    }
  }

  /**
   * A sandbox that begins.
   *
   * @param wallMillis since the epoch
   * @param virtualMillis since the epoch
   * @param speed virtual time in wall time
   */
  public ClockMap(long wallMillis, long virtualMillis, double speed) {
    this.latestMillis = wallMillis;
    anchors.add(new Anchor(wallMillis, virtualMillis, speed));
  }

  /** Virtual time itself, for finished runs and for who names dates of the scenario. */
  public static ClockMap absolute() {
    return new ClockMap(0, 0, 1);
  }

  /**
   * Goes on from here: after a change of speed, a pause, a leap, or where a busy machine has fallen
   * behind. A wall clock that was set back stands until it is where it was.
   *
   * @throws IllegalArgumentException for a virtual time before that of the last anchor
   */
  public void anchor(long wallMillis, long virtualMillis, double speed) {
    Anchor last = anchors.get(anchors.size() - 1);
    if (virtualMillis < last.virtualMillis) {
      throw new IllegalArgumentException(
          "virtual time does not go back: %d ms is before %d ms"
              .formatted(virtualMillis, last.virtualMillis));
    }
    latestMillis = Math.max(latestMillis, wallMillis);
    if (speed != last.speed || toVirtual(latestMillis) != virtualMillis) {
      anchors.add(new Anchor(latestMillis, virtualMillis, speed));
    }
  }

  /**
   * Starts over after a replay, so that the replayed history lies in the past, at speed 1. It ends
   * at the given wall time or at the creation of this map, whichever is earlier.
   */
  public void rebase(long wallMillis, long virtualMillis) {
    long endMillis = Math.min(wallMillis, anchors.get(0).wallMillis);
    anchors.clear();
    anchors.add(new Anchor(endMillis, virtualMillis, 0));
  }

  /**
   * The virtual time at which to evaluate a query. Beyond the present of the run, time passes at
   * speed 1 at most: a client whose clock is a second ahead asks a second ahead at any speed.
   */
  long toQueryTime(long wallMillis, long nowMillis) {
    long virtualMillis = toVirtual(wallMillis);
    return Math.min(virtualMillis, nowMillis + Math.max(0, wallMillis - toWall(nowMillis)));
  }

  boolean isAbsolute() {
    return anchors.equals(List.of(new Anchor(0, 0, 1)));
  }

  /** What time it was in the sandbox; never less for a later time. */
  public long toVirtual(long wallMillis) {
    int next = firstAfter(wallMillis, Anchor::wallMillis);
    if (next == 0) {
      return wallMillis - anchors.get(0).wallMillis + anchors.get(0).virtualMillis;
    }
    Anchor from = anchors.get(next - 1);
    double millis = from.virtualMillis + (wallMillis - from.wallMillis) * from.speed;
    boolean isLast = next == anchors.size();
    return Math.min(Math.round(millis), isLast ? FAR_MILLIS : anchors.get(next).virtualMillis);
  }

  /** When it became that time in the sandbox; for a time that it leapt over, when it leapt. */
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
    return Math.min(Math.round(millis), isLast ? FAR_MILLIS : anchors.get(next).wallMillis);
  }

  /** The index of the first anchor that lies behind a time, by one of the clocks. */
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

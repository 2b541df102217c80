package dev.skew.history.threshold;

import dev.skew.observe.time.TimeRange;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import java.time.Duration;
import java.util.stream.IntStream;

/**
 * The levels of one series. A value often climbs for hours before an incident and takes a while to
 * recover, and neither time shows what is normal.
 */
final class SeriesCourse {
  private static final long MIN_AFTERMATH_MILLIS = Duration.ofHours(1).toMillis();
  private static final int MEDIAN_SAMPLES = 2_000;

  /**
   * A long climb belongs to an incident only if it used this share of the way to the threshold. Any
   * restart ends a slow growth.
   */
  private static final double MIN_HEADROOM_USED = 0.6;

  /** The share of the rise by which the levels around an incident may exceed the levels in it. */
  private static final double TOLERANCE = 0.1;

  private final RuleContext context;
  private final Track track;
  private final int sign;
  private final double cut;
  private final double usual;

  SeriesCourse(RuleContext context, Track track, int sign, double cut) {
    this.context = context;
    this.track = track;
    this.sign = sign;
    this.cut = cut;
    int stride = (track.values.length / MEDIAN_SAMPLES) | 1;
    double[] sorted =
        IntStream.iterate(0, i -> i < track.values.length, i -> i + stride)
            .mapToDouble(i -> sign * track.values[i])
            .filter(Double::isFinite)
            .sorted()
            .toArray();
    // The track of a state has a value only while the state lasts.
    boolean isState =
        sorted.length == 0 || (sorted[0] > cut && sorted[0] == sorted[sorted.length - 1]);
    this.usual = isState ? cut : sorted[sorted.length / 2];
  }

  double usual() {
    return usual;
  }

  double peakIn(TimeRange range) {
    return peak(track.countBefore(range.fromMillis()), track.countBefore(range.toMillis()));
  }

  /** A time with the climb before it and the recovery after it, if the value culminated in it. */
  TimeRange around(TimeRange core) {
    int from = track.countBefore(core.fromMillis());
    int to = track.countBefore(core.toMillis());
    double rise = peak(from, to) - usual;
    if (rise <= 0) {
      return core;
    }
    int aftermath =
        track.stepsIn(
            Math.max(MIN_AFTERMATH_MILLIS, core.millis())
                + ExpressionTraits.windowMillis(context.rule().expression()));
    int earliest = rise >= MIN_HEADROOM_USED * (cut - usual) ? 0 : Math.max(0, from - aftermath);
    int start = from;
    while (start > earliest && isAbove(start - 1, usual)) {
      start--;
    }
    int end = to;
    while (end < to + aftermath && isAbove(end, usual)) {
      end++;
    }
    boolean recovers =
        !isAbove(end, usual + rise / 2)
            && track.millisAt(end) < context.history().range().toMillis();
    boolean culminates = peak(start, end) <= usual + (1 + TOLERANCE) * rise;
    return recovers && culminates
        ? new TimeRange(
            Math.min(core.fromMillis(), track.millisAt(start)),
            Math.max(core.toMillis(), track.millisAt(end)))
        : core;
  }

  private boolean isAbove(int index, double level) {
    return index < track.values.length && sign * track.values[index] > level;
  }

  private double peak(int from, int to) {
    double peak = Double.NEGATIVE_INFINITY;
    for (int i = from; i < to; i++) {
      if (isAbove(i, peak)) {
        peak = sign * track.values[i];
      }
    }
    return peak;
  }
}

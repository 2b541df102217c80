package dev.skew.history.threshold;

import dev.skew.observe.telemetry.LabelMatcher;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/** The levels and extremes of some series, from one pass over their values. */
final class ValueProfile {

  private static final int BUCKETS = 720;
  private static final int SAMPLE_SIZE = 50_000;
  private static final long MINUTE_MILLIS = 60_000;
  private static final long DAY_MILLIS = 24 * 60 * MINUTE_MILLIS;
  private static final double MIN_SHIFT = 0.2;

  private final Periods periods;
  private final long bucketMillis;
  private final float[] lows;
  private final float[] highs;
  private final Spread earlier;
  private final Spread later;
  private int series;

  /** An even sample of the values of a period, and their exact extremes. */
  static final class Spread {
    private final DoubleStream.Builder collected = DoubleStream.builder();
    private final int stride;
    private double[] sorted = {};
    private float lowest = Float.POSITIVE_INFINITY;
    private float highest = Float.NEGATIVE_INFINITY;
    private int skipped;

    private Spread(int stride) {
      this.stride = stride;
    }

    private void add(float[] values, int from, int to) {
      for (int i = from; i < to; i++) {
        float value = values[i];
        if (Float.isFinite(value)) {
          if (value < lowest) {
            lowest = value;
          }
          if (value > highest) {
            highest = value;
          }
          if (++skipped == stride) {
            skipped = 0;
            collected.add(value);
          }
        }
      }
    }

    private void finish() {
      sorted = collected.build().sorted().toArray();
    }

    boolean isEmpty() {
      return sorted.length == 0;
    }

    /** Returns NaN if there are no values. */
    double quantile(double share) {
      return isEmpty() ? Double.NaN : sorted[(int) Math.round(share * (sorted.length - 1))];
    }

    double extreme(boolean isUpper) {
      return isUpper ? highest : lowest;
    }

    private boolean isUnusual(double value) {
      return value < quantile(0.1) || value > quantile(0.9);
    }

    boolean hasOnlyWholeNumbers() {
      return Arrays.stream(sorted).allMatch(each -> each == Math.rint(each));
    }
  }

  ValueProfile(RecordedValues values, Optional<LabelMatcher> exclusion, Periods periods) {
    this.periods = periods;
    long minutes = periods.whole().millis() / BUCKETS / MINUTE_MILLIS + 1;
    this.bucketMillis = Math.max(values.stepMillis(), minutes * MINUTE_MILLIS);
    int buckets = (int) (periods.whole().millis() / bucketMillis) + 1;
    this.lows = RecordedValues.absent(buckets);
    this.highs = RecordedValues.absent(buckets);
    int stride = (int) (values.size() / SAMPLE_SIZE) | 1;
    this.earlier = new Spread(stride);
    this.later = new Spread(stride);
    values.tracks(exclusion).forEach(this::add);
    earlier.finish();
    later.finish();
  }

  private void add(Track track) {
    series++;
    int division = track.countBefore(periods.laterFromMillis());
    earlier.add(track.values, 0, division);
    later.add(track.values, division, track.values.length);

    int index = 0;
    for (int bucket = 0; bucket < lows.length; bucket++) {
      int end = track.countBefore(periods.whole().fromMillis() + (bucket + 1) * bucketMillis);
      for (; index < end; index++) {
        widen(bucket, track.values[index]);
      }
    }
  }

  private void widen(int bucket, float value) {
    boolean isCovered = value >= lows[bucket] && value <= highs[bucket];
    if (!isCovered && Float.isFinite(value)) {
      boolean isFirst = Float.isNaN(lows[bucket]);
      lows[bucket] = isFirst ? value : Math.min(lows[bucket], value);
      highs[bucket] = isFirst ? value : Math.max(highs[bucket], value);
    }
  }

  int series() {
    return series;
  }

  /** The earlier period or, if the series began after it, the later one. */
  Spread earlier() {
    return earlier.isEmpty() ? later : earlier;
  }

  /** A note, if the usual value of either period was unusual in the other. */
  Optional<String> levelShift(DoubleFunction<String> text) {
    double before = earlier().quantile(0.5);
    double after = later.quantile(0.5);
    boolean coversDays =
        periods.earlier().millis() >= DAY_MILLIS
            && periods.later().filter(each -> each.millis() >= DAY_MILLIS).isPresent();
    boolean isLarge =
        Math.abs(after - before) > MIN_SHIFT * Math.max(Math.abs(before), Math.abs(after));
    return coversDays && isLarge && (earlier().isUnusual(after) || later.isUnusual(before))
        ? Optional.of(
            "its usual value shifted from %s to %s in the later period, so a fixed threshold may not last"
                .formatted(text.apply(before), text.apply(after)))
        : Optional.empty();
  }

  /** The median of the earlier period. */
  double usual() {
    return earlier().quantile(0.5);
  }

  double extreme(boolean isUpper) {
    return isUpper
        ? Math.max(earlier.highest, later.highest)
        : Math.min(earlier.lowest, later.lowest);
  }

  long bucketMillis() {
    return bucketMillis;
  }

  int bucketOf(long atMillis) {
    return (int)
        Math.max(
            0, Math.min(lows.length - 1, (atMillis - periods.whole().fromMillis()) / bucketMillis));
  }

  /** The extreme of each bucket; null where there is none. */
  List<@Nullable Float> outline(boolean isUpper) {
    List<@Nullable Float> outline = new ArrayList<>();
    for (float each : isUpper ? highs : lows) {
      outline.add(Float.isNaN(each) ? null : each);
    }
    return outline;
  }
}

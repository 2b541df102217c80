package dev.skew.system.service.incident;

import dev.skew.rehearse.incident.metrics.Curve;
import dev.skew.rehearse.incident.metrics.Episode;
import dev.skew.rehearse.incident.sheet.Quantity;
import dev.skew.rehearse.meter.Units;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A lasting departure of a series from its earlier level.
 *
 * @param usual the median before it
 * @param level the median during it
 * @param floor added to both before they are compared, so that noise near zero does not count
 */
record Change(Measured series, Episode when, double usual, double level, double floor) {
  private static final long MIN_NORMAL_MILLIS = 60_000;
  private static final long MIN_LENGTH_MILLIS = 30_000;

  /** A change reaches this multiple of the top of the normal range. */
  private static final double MIN_FACTOR = 2;

  private static final double MIN_MEMORY_FACTOR = 1.5;

  /** Higher values before a change are an earlier incident, not the normal range. */
  private static final double MAX_NORMAL_FACTOR = 5;

  /** Load that takes longer than this to change follows the time of day. */
  private static final long SUDDEN_MILLIS = 600_000;

  /** Whether a series has enough samples for a normal level and a change. */
  static boolean isLongEnough(Curve curve) {
    return curve.size()
        >= samples(curve, MIN_NORMAL_MILLIS, 3) + samples(curve, MIN_LENGTH_MILLIS, 2);
  }

  private static int samples(Curve curve, long millis, int least) {
    return (int) Math.max(least, millis / Math.max(1, curve.spacingMillis()) + 1);
  }

  /** The longest rise or fall of a series near its extreme. */
  static Optional<Change> find(Measured series, double floor, boolean isRise) {
    Curve curve = series.curve();
    if (!isLongEnough(curve)) {
      return Optional.empty();
    }
    double[] values =
        curve.values().map(each -> isRise ? each + floor : 1 / (each + floor)).toArray();
    int normal = samples(curve, MIN_NORMAL_MILLIS, 3) - 1;
    int length = samples(curve, MIN_LENGTH_MILLIS, 2);
    double peak = 0;
    for (int i = normal; i + length <= values.length; i += Math.max(1, length / 6)) {
      peak = Math.max(peak, quantile(values, i, i + length, 0.49));
    }
    int[] core = mostlyAbove(values, normal, Math.sqrt(peak * quantile(values, 0, normal, 0.5)));
    if (core[1] - core[0] < length) {
      return Optional.empty();
    }
    int start = core[0];
    double raised = 1.2 * top(values, normal);
    while (start > normal && values[start - 1] > raised) {
      start--;
    }
    double factor = series.quantity() == Quantity.MEMORY ? MIN_MEMORY_FACTOR : MIN_FACTOR;
    boolean followsDay = series.quantity() == Quantity.TRAFFIC || series.quantity() == Quantity.CPU;
    double level = quantile(values, core[0], core[1], 0.5);
    boolean isChange =
        level >= factor * top(values, start)
            && (!followsDay || isExceptional(values, core, samples(curve, SUDDEN_MILLIS, 2)));
    return isChange ? Optional.of(of(series, floor, start, core)) : Optional.empty();
  }

  /** A rise that was in progress when the data starts, measured against the end of the data. */
  static Optional<Change> findAtStart(Measured series, double floor) {
    Curve curve = series.curve();
    Map<Long, Double> mirrored = new TreeMap<>();
    IntStream.range(0, curve.size()).forEach(i -> mirrored.put(-curve.time(i), curve.value(i)));
    return find(series.with(Curve.of(mirrored)), floor, true)
        .filter(each -> each.when.isOpen() && each.strength() >= StrictMath.log(MAX_NORMAL_FACTOR))
        .map(
            each -> {
              long first = curve.time(0);
              Episode when =
                  new Episode(
                      first - 1,
                      first,
                      -each.when.first(),
                      -each.when.before(),
                      each.when.samples());
              return new Change(series, when, each.usual, each.level, floor);
            });
  }

  private boolean isAtStart() {
    return when.first() == series.curve().time(0);
  }

  /** The same kind of change in other samples of its series. */
  Optional<Change> findIn(Curve other) {
    return isAtStart()
        ? findAtStart(series.with(other), floor)
        : find(series.with(other), floor, isRise());
  }

  /** Whether a range begins with a step, to a level that the rest of the series seldom has. */
  private static boolean isExceptional(double[] values, int[] core, int near) {
    double[] outside =
        IntStream.range(0, values.length)
            .filter(i -> i < core[0] || i >= core[1])
            .mapToDouble(i -> values[i])
            .toArray();
    double before = quantile(values, Math.max(0, core[0] - near), core[0], 0.5);
    return quantile(values, core[0], Math.min(core[1], core[0] + near), 0.5)
        >= MIN_FACTOR * Math.max(before, quantile(outside, 0, outside.length, 0.75));
  }

  /** A rate over a window falls slowly, so the change ends where that fall begins. */
  private static Change of(Measured series, double floor, int start, int[] core) {
    Curve curve = series.curve();
    double[] values = curve.values().toArray();
    double usual = quantile(values, 0, start, 0.5);
    double level = quantile(values, core[0], core[1], 0.5);
    int last = core[1] - 1;
    while (core[1] < values.length
        && last > core[0]
        && (values[last] - usual) / (level - usual) < 0.75) {
      last--;
    }
    long after = last + 1 < values.length ? curve.time(last + 1) : Episode.OPEN;
    Episode when =
        new Episode(
            curve.time(start - 1), curve.time(start), curve.time(last), after, last - start + 1);
    return new Change(series, when, usual, level, floor);
  }

  /** The range of indexes in which samples above a threshold outnumber the others by most. */
  private static int[] mostlyAbove(double[] values, int from, double threshold) {
    int[] best = {from, from};
    int bestLead = 0;
    int lead = 0;
    int start = from;
    for (int i = from; i < values.length; i++) {
      start = lead == 0 ? i : start;
      lead = Math.max(0, lead + (values[i] > threshold ? 1 : -1));
      if (lead > bestLead) {
        bestLead = lead;
        best = new int[] {start, i + 1};
      }
    }
    return best;
  }

  /** The top of the normal range of the samples before an index. */
  private static double top(double[] values, int end) {
    return Math.min(
        quantile(values, 0, end, 0.95), MAX_NORMAL_FACTOR * quantile(values, 0, end, 0.5));
  }

  private static double quantile(double[] values, int from, int to, double rank) {
    double[] sorted = Arrays.copyOfRange(values, from, to);
    Arrays.sort(sorted);
    return sorted[(int) (rank * (sorted.length - 1) + 0.5)];
  }

  String service() {
    return series.service();
  }

  Quantity quantity() {
    return series.quantity();
  }

  boolean isRise() {
    return level > usual;
  }

  /** Whether callers can inherit it. */
  boolean isSymptom() {
    return quantity().isError() || quantity().isLatency();
  }

  /** The logarithm of its factor, which compares changes of any unit. */
  double strength() {
    return Math.abs(StrictMath.log((level + floor) / (usual + floor)));
  }

  /** Such as {@code latency rose from 20ms to 1.2s at TIME, until TIME}. */
  String describe() {
    if (isAtStart()) {
      return "%s was %s from the start of the data until %s, and %s later"
          .formatted(
              quantity().label(),
              series.format(level),
              Units.time(when.last()),
              series.format(usual));
    }
    boolean isInGap =
        when.first() - when.before() > ServiceAnalysis.maxGap(series.curve().spacingMillis());
    return "%s %s from %s to %s %s %s%s"
        .formatted(
            quantity().label(),
            isRise() ? "rose" : "fell",
            series.format(usual),
            series.format(level),
            isInGap ? "by" : "at",
            Units.time(when.first()),
            when.isOpen() ? "" : ", until " + Units.time(when.last()));
  }
}

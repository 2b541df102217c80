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
  static final double MIN_FACTOR = 2;

  private static final double MIN_SMALL_FACTOR = 1.5;

  /** Higher values before a change are an earlier incident, not the normal range. */
  private static final double MAX_NORMAL_FACTOR = 5;

  /** Load that takes longer than this to change follows the time of day. */
  private static final long SUDDEN_MILLIS = 600_000;

  /** In a shorter series, one sample can be the normal period. */
  private static final int FEW_SAMPLES = 8;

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
    int normal = samples(curve, MIN_NORMAL_MILLIS, values.length < FEW_SAMPLES ? 2 : 3) - 1;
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
    boolean followsDay = series.quantity() == Quantity.TRAFFIC || series.quantity() == Quantity.CPU;
    double level = quantile(values, core[0], core[1], 0.5);
    boolean isChange =
        level >= (followsDay ? MIN_FACTOR : MIN_SMALL_FACTOR) * top(values, start)
            && (!followsDay || isExceptional(values, core, samples(curve, SUDDEN_MILLIS, 2)));
    return isChange ? Optional.of(of(series, floor, start, core)) : Optional.empty();
  }

  /** A rise that was in progress when the data starts, measured against the end of the data. */
  static Optional<Change> findAtStart(Measured series, double floor) {
    Curve curve = series.curve();
    Map<Long, Double> mirrored = new TreeMap<>();
    IntStream.range(0, curve.size()).forEach(i -> mirrored.put(-curve.time(i), curve.value(i)));
    return find(series.with(Curve.of(mirrored)), floor, /* isRise= */ true)
        .filter(each -> each.when.isOpen() && each.strength() >= StrictMath.log(MAX_NORMAL_FACTOR))
        .map(each -> new Change(series, mirrored(each.when), each.usual, each.level, floor));
  }

  private static Episode mirrored(Episode open) {
    return new Episode(
        -open.last() - 1, -open.last(), -open.first(), -open.before(), open.samples());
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
    double[] outside = Arrays.copyOf(values, values.length - (core[1] - core[0]));
    System.arraycopy(values, core[1], outside, core[0], values.length - core[1]);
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
    long before = curve.time(start - 1);
    var when = new Episode(before, curve.time(start), curve.time(last), after, last - start + 1);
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
    return Curve.quantile(Arrays.stream(values, from, to), rank);
  }

  String service() {
    return series.service();
  }

  Quantity quantity() {
    return series.quantity();
  }

  double rise() {
    return level - usual;
  }

  /** The share of the otherwise successful requests that fail, for an error ratio. */
  double addedShare() {
    return Math.min(1, rise() / (1 - usual));
  }

  double base() {
    return usual + floor;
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

  /**
   * The number of standard errors by which a rise of errors or latency exceeds a factor. Failures
   * are rare events, and the slowest requests decide a latency: a tenth, or those above its
   * percentile.
   *
   * @param rate the requests per second of its service; the result is NaN if this is
   */
  double deviations(double factor, double rate) {
    Curve normal = normal(series.curve());
    double perSample = rate * series.curve().spacingMillis() / 1000;
    if (quantity().isLatency()) {
      double slowest = perSample * Math.min(0.1, 1 - quantity().rank());
      double variance = (1.0 / normal.size() + 1.0 / when.samples()) / slowest;
      return (strength() - StrictMath.log(factor)) / Math.sqrt(variance);
    }
    double variance = (level / when.samples() + usual / normal.size()) / perSample;
    return (level - factor * usual) / Math.sqrt(variance);
  }

  /** Whether it reaches twice the top of the normal range. */
  boolean isLarge() {
    double[] normal = normal(series.curve()).values().map(each -> each + floor).toArray();
    return level + floor >= MIN_FACTOR * top(normal, normal.length);
  }

  private Curve normal(Curve curve) {
    return isAtStart()
        ? curve.between(when.after(), Episode.OPEN)
        : curve.between(0, when.before());
  }

  /** What another series did at the same time. A level without samples is NaN. */
  Change seenIn(Measured other, double otherFloor) {
    double during = other.curve().during(when).median();
    return new Change(other, when, normal(other.curve()).median(), during, otherFloor);
  }

  /** A phrase such as {@code latency rose from 20ms to 1.2s at TIME, until TIME}. */
  String describe() {
    String label = quantity().label();
    String from = series.format(usual);
    String to = series.format(level);
    if (isAtStart()) {
      return "%s was %s from the start of the data until %s, and %s later"
          .formatted(label, to, Units.time(when.last()), from);
    }
    long gap = ServiceAnalysis.maxGap(series.curve().spacingMillis());
    String start = (when.first() - when.before() > gap ? "by " : "at ") + Units.time(when.first());
    String end = when.isOpen() ? "" : ", until " + Units.time(when.last());
    return "%s %s from %s to %s %s%s"
        .formatted(label, isRise() ? "rose" : "fell", from, to, start, end);
  }
}

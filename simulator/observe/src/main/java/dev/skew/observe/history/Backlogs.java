package dev.skew.observe.history;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The work in progress at each point of history, as the drawn slots imply it. Counters of the start
 * and the end of work differ by this amount, so they drift apart unless the draw keeps it near the
 * recorded levels. It is tracked backward from the start of the run.
 */
final class Backlogs {

  private static final Pattern QUEUE = Pattern.compile("queue|messages|lag");
  private static final Pattern IN_FLIGHT =
      Pattern.compile("pending|active|in_?flight|in_?progress");
  private static final Pattern NOT_A_COUNT = Pattern.compile("seconds|bytes|ratio");

  /** The slots of a short run cannot balance more gauges at once. */
  private static final int MAX_GAUGES = 6;

  /**
   * @param levels the levels of each run at each slot boundary
   * @param atJoin the level when history ends
   */
  record Gauge(List<double[]> levels, double atJoin, double variation, boolean isQueue) {
    double at(double run, int boundary) {
      double lower = levels.get((int) run)[boundary];
      return lower + (levels.get((int) Math.ceil(run))[boundary] - lower) * (run - (int) run);
    }

    double change(double run, int first, int last) {
      double wrap = first > last ? at(run, levels.get(0).length - 1) - at(run, 0) : 0;
      return at(run, last + 1) - at(run, first) + wrap;
    }
  }

  private final List<Gauge> gauges;
  private final double[] implied;

  /**
   * @param own the run that equals the real one until they join
   * @param runs the runs, in order of load; the methods take a fractional index into them
   */
  Backlogs(HealthyRun own, List<HealthyRun> runs) {
    this.gauges = own.backlogsAmong(runs);
    this.implied = gauges.stream().mapToDouble(Gauge::atJoin).toArray();
  }

  /** The gauges to balance, which are the same for every draw from these runs. */
  static List<Gauge> gaugesOf(HealthyRun own, List<HealthyRun> runs) {
    List<Gauge> found = new ArrayList<>();
    own.targets()
        .forEach(
            (identity, target) ->
                target.readings().values().stream()
                    .filter(Backlogs::isBacklog)
                    .collect(groupingBy(Backlogs::total, LinkedHashMap::new, toList()))
                    .values()
                    .forEach(parts -> addIfNew(gauge(identity, parts, runs), found)));
    found.sort(Comparator.comparing(Gauge::isQueue).thenComparing(Gauge::variation).reversed());
    return found.stream().limit(MAX_GAUGES).toList();
  }

  private static boolean isBacklog(Reading reading) {
    String name = reading.metric().name();
    return reading.metric().type() == Metric.Type.GAUGE
        && (QUEUE.matcher(name).find() || IN_FLIGHT.matcher(name).find())
        && !NOT_A_COUNT.matcher(name).find()
        && !Stationarity.hasTrend(reading.levels());
  }

  /** Identifies the sum over all partitions. */
  private static Reading.Key total(Reading reading) {
    return new Reading.Key(reading.metric().name(), reading.labels().with("partition", "all"));
  }

  private static void addIfNew(Gauge gauge, List<Gauge> known) {
    if (gauge.variation > 0
        && known.stream()
            .noneMatch(
                each ->
                    each.isQueue == gauge.isQueue
                        && Arrays.deepEquals(each.levels.toArray(), gauge.levels.toArray()))) {
      known.add(gauge);
    }
  }

  private static Gauge gauge(Labels identity, List<Reading> parts, List<HealthyRun> runs) {
    double[][] levels = new double[runs.size()][];
    double variation = 0;
    for (int run = 0; run < levels.length; run++) {
      double[] sums = new double[runs.get(run).slots() + 1];
      for (Reading part : parts) {
        runs.get(run)
            .reading(identity, part.key())
            .ifPresent(
                each ->
                    Arrays.setAll(sums, i -> sums[i] + each.value(HealthyRun.FIRST_SLOT + i, 0)));
      }
      levels[run] = sums;
      variation += Stationarity.variance(sums);
    }
    double atJoin = parts.stream().mapToDouble(each -> each.value(HealthyRun.JOIN, 0)).sum();
    return new Gauge(
        List.of(levels), atJoin, variation, QUEUE.matcher(parts.get(0).metric().name()).find());
  }

  /** How far the levels at the end of a recorded slot are from the implied ones. */
  double mismatch(double run, int slot) {
    double squares = 0;
    for (int i = 0; i < implied.length; i++) {
      double distance = implied[i] - gauges.get(i).at(run, slot + 1);
      squares += distance * distance;
    }
    return squares;
  }

  /** The offset that the run would inherit if history began with a block, which may wrap around. */
  double offset(double run, int first, int last) {
    double squares = 0;
    for (int i = 0; i < implied.length; i++) {
      double distance = implied[i] - gauges.get(i).change(run, first, last) - gauges.get(i).atJoin;
      squares += distance * distance;
    }
    return squares;
  }

  /** Puts a recorded slot before those drawn so far. */
  void prepend(double run, int slot) {
    for (int i = 0; i < implied.length; i++) {
      implied[i] -= gauges.get(i).change(run, slot, slot);
    }
  }
}

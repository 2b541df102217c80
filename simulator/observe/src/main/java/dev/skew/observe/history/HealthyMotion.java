package dev.skew.observe.history;

import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * How the series of a metric move without a fault.
 *
 * @param accumulates whether they are counters, even if they are not declared as such
 * @param range the largest difference between two values of one series
 */
public record HealthyMotion(boolean accumulates, double range) {

  /** Assumed for a counter or a histogram that is not known to stand still. */
  public static final HealthyMotion COUNTER = new HealthyMotion(true, Double.POSITIVE_INFINITY);

  /** Assumed for a gauge that the healthy run lacks, so that every change of it counts. */
  public static final HealthyMotion CONSTANT = new HealthyMotion(/* accumulates= */ false, 0);

  /** By name, the motion of the selected metrics of a complete run, except for histograms. */
  public static Map<String, HealthyMotion> in(HealthyRun run, Predicate<String> isSelected) {
    Map<String, HealthyMotion> byName = new TreeMap<>();
    for (HealthyRun.Target target : run.targets().values()) {
      for (Reading each : target.readings().values()) {
        if (!each.isHistogram() && isSelected.test(each.metric().name())) {
          byName.merge(each.metric().name(), of(each, run), HealthyMotion::widest);
        }
      }
    }
    return byName;
  }

  private static HealthyMotion of(Reading reading, HealthyRun run) {

    DoubleSummaryStatistics levels =
        Arrays.stream(reading.levels()).filter(Double::isFinite).summaryStatistics();
    return new HealthyMotion(
        Behavior.of(reading, run) == Behavior.CUMULATIVE,
        Math.max(0, levels.getMax() - levels.getMin()));
  }

  private HealthyMotion widest(HealthyMotion other) {
    return new HealthyMotion(accumulates || other.accumulates, Math.max(range, other.range));
  }
}

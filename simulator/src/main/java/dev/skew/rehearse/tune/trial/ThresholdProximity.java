package dev.skew.rehearse.tune.trial;

import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.RuleSetup;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlResult.Points;
import dev.skew.rehearse.tune.rule.Candidates;
import dev.skew.rehearse.tune.rule.Threshold;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How close a rule came to firing.
 *
 * @param worst the value closest to its threshold or furthest beyond it; NaN if there was none
 * @param pendingMillis the longest time for which its condition was continuously true
 * @param isPendingAtEnd whether it was still true when a run ended
 * @param isWorsening whether its value was still getting worse at the end, so that {@code worst} is
 *     not a peak
 */
public record ThresholdProximity(
    double worst, long pendingMillis, boolean isPendingAtEnd, boolean isWorsening) {

  static final ThresholdProximity NONE = new ThresholdProximity(Double.NaN, 0, false);

  /** Few enough for the limits of a range query. */
  private static final int STEPS_PER_QUERY = 2_000;

  /** A smaller change is the noise of a value that has settled. */
  private static final double MIN_GROWTH = 0.05;

  /** The end of a run in which a value that keeps getting worse sets a new record. */
  private static final long TAIL_MILLIS = 120_000;

  public ThresholdProximity(double worst, long pendingMillis, boolean isPendingAtEnd) {
    this(worst, pendingMillis, isPendingAtEnd, false);
  }

  static ThresholdProximity of(
      Candidates rule, List<AlertTransition> transitions, RuleEvaluator.Input input) {
    long endMillis = input.endMillis();
    long step = rule.group().intervalMillis();
    double worst = Double.NaN;
    boolean isWorsening = false;
    if (rule.threshold().isPresent()) {
      Threshold threshold = rule.threshold().get();
      long phase = input.setup().phases().phaseMillis(rule.group());
      long first = input.eventMillis() + Math.floorMod(phase - input.eventMillis(), step);
      long tail = first + Math.max(0, (endMillis - TAIL_MILLIS - first) / step) * step;
      double before = worstBetween(threshold, input.setup(), first, tail - step, step);
      worst =
          threshold.worse(before, worstBetween(threshold, input.setup(), tail, endMillis, step));
      isWorsening = Math.abs(worst - before) > MIN_GROWTH * Math.abs(before);
    }
    Map<Object, Long> since = new HashMap<>();
    long longest = longestPending(transitions, since);
    for (long sinceMillis : since.values()) {
      longest = Math.max(longest, endMillis - sinceMillis);
    }
    return new ThresholdProximity(worst, longest, !since.isEmpty(), isWorsening);
  }

  private static double worstBetween(
      Threshold threshold, RuleSetup setup, long firstMillis, long lastMillis, long step) {
    double worst = Double.NaN;
    for (long from = firstMillis; from <= lastMillis; from += STEPS_PER_QUERY * step) {
      long to = Math.min(lastMillis, from + (STEPS_PER_QUERY - 1) * step);
      worst = threshold.worse(worst, worst(threshold, setup, from, to, step));
    }
    return worst;
  }

  private static double worst(
      Threshold threshold, RuleSetup setup, long startMillis, long endMillis, long stepMillis) {
    double worst = Double.NaN;
    try {
      for (Points series :
          setup
              .engine()
              .range(threshold.measured(), setup.source(), startMillis, endMillis, stepMillis)
              .series()) {
        for (int i = 0; i < series.samples().size(); i++) {
          worst = threshold.worse(worst, series.samples().valueAt(i));
        }
      }
    } catch (PromqlException e) {
      return Double.NaN; // the query failed, so there is no value
    }
    return worst;
  }

  /** Leaves in {@code since} the start times of alerts that are still pending. */
  private static long longestPending(List<AlertTransition> transitions, Map<Object, Long> since) {
    long longest = 0;
    for (AlertTransition each : transitions) {
      if (each.to() == AlertState.PENDING) {
        since.put(each.labels(), each.atMillis());
      } else {
        long sinceMillis = Optional.ofNullable(since.remove(each.labels())).orElse(each.atMillis());
        longest = Math.max(longest, each.atMillis() - sinceMillis);
      }
    }
    return longest;
  }

  /** Combines several runs. */
  public static ThresholdProximity worstOf(
      List<ThresholdProximity> proximities, Optional<Threshold> threshold) {
    double worst = Double.NaN;
    long pending = 0;
    boolean isPendingAtEnd = false;
    for (ThresholdProximity each : proximities) {
      worst = threshold.isEmpty() ? worst : threshold.get().worse(worst, each.worst);
      pending = Math.max(pending, each.pendingMillis);
      isPendingAtEnd |= each.isPendingAtEnd;
    }
    return new ThresholdProximity(
        worst,
        pending,
        isPendingAtEnd,
        proximities.stream().anyMatch(ThresholdProximity::isWorsening));
  }
}

package dev.skew.rehearse.tune;

import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.RuleSetup;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlResult.Points;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How near a rule came to firing.
 *
 * @param worst the value that came nearest to its threshold, or went farthest beyond it; NaN where
 *     there was none
 * @param pendingMillis for how long its condition was true at a stretch
 * @param isCutOff whether it was still true when a run ended
 */
record Reading(double worst, long pendingMillis, boolean isCutOff) {

  static final Reading NONE = new Reading(Double.NaN, 0, false);

  /** Few enough for the limits of a range query. */
  private static final int STEPS_PER_QUERY = 2_000;

  static Reading of(Candidates rule, List<AlertTransition> transitions, RuleEvaluator.Input input) {
    long endMillis = input.endMillis();
    long step = rule.group().intervalMillis();
    double worst = Double.NaN;
    if (rule.threshold().isPresent()) {
      Threshold threshold = rule.threshold().get();
      long phase = input.setup().phases().phaseMillis(rule.group());
      long first = input.eventMillis() + Math.floorMod(phase - input.eventMillis(), step);
      for (long from = first; from <= endMillis; from += STEPS_PER_QUERY * step) {
        long to = Math.min(endMillis, from + (STEPS_PER_QUERY - 1) * step);
        worst = threshold.worse(worst, worst(threshold, input.setup(), from, to, step));
      }
    }
    Map<Object, Long> since = new HashMap<>();
    long longest = longestPending(transitions, since);
    for (long began : since.values()) {
      longest = Math.max(longest, endMillis - began);
    }
    return new Reading(worst, longest, !since.isEmpty());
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
      return Double.NaN; // a rule that has no answer has no value either
    }
    return worst;
  }

  /** Leaves the beginnings of those that are pending at the end. */
  private static long longestPending(List<AlertTransition> transitions, Map<Object, Long> since) {
    long longest = 0;
    for (AlertTransition each : transitions) {
      if (each.to() == AlertState.PENDING) {
        since.put(each.labels(), each.atMillis());
      } else {
        long began = Optional.ofNullable(since.remove(each.labels())).orElse(each.atMillis());
        longest = Math.max(longest, each.atMillis() - began);
      }
    }
    return longest;
  }

  /** Of several runs. */
  static Reading worstOf(List<Reading> readings, Optional<Threshold> threshold) {
    double worst = Double.NaN;
    long pending = 0;
    boolean isCutOff = false;
    for (Reading each : readings) {
      worst = threshold.isEmpty() ? worst : threshold.get().worse(worst, each.worst);
      pending = Math.max(pending, each.pendingMillis);
      isCutOff |= each.isCutOff;
    }
    return new Reading(worst, pending, isCutOff);
  }
}

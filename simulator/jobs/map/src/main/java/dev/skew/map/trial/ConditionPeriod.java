package dev.skew.map.trial;

import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A period in which the condition of a rule was true for one label set.
 *
 * @param fromMillis the first evaluation at which it was true
 * @param untilMillis the first evaluation at which it was false, or the first after the run
 * @param isUnfinished whether it was still true at the end of the run
 */
public record ConditionPeriod(
    Labels labels, long fromMillis, long untilMillis, boolean isUnfinished) {

  public long millis() {
    return untilMillis - fromMillis;
  }

  /** Reads the transitions of a rule without {@code for}. The result is ordered by start time. */
  static List<ConditionPeriod> of(
      List<AlertTransition> transitions, long startMillis, long endMillis, long intervalMillis) {
    List<ConditionPeriod> episodes = new ArrayList<>();
    Map<Labels, Long> open = new TreeMap<>();
    for (AlertTransition each : transitions) {
      long from = each.activeAtMillis() - startMillis;
      if (each.to() == AlertState.INACTIVE) {
        open.remove(each.labels());
        episodes.add(
            new ConditionPeriod(each.labels(), from, each.atMillis() - startMillis, false));
      } else {
        open.put(each.labels(), from);
      }
    }
    open.forEach(
        (labels, from) -> {
          long until = from + roundedUp(endMillis - startMillis - from + 1, intervalMillis);
          episodes.add(new ConditionPeriod(labels, from, until, /* isUnfinished= */ true));
        });
    episodes.sort(Comparator.comparingLong(ConditionPeriod::fromMillis));
    return List.copyOf(episodes);
  }

  /**
   * Applies a rule's {@code for} and {@code keep_firing_for}, so that one query serves all
   * candidate durations.
   */
  static List<Firing> alarms(
      List<ConditionPeriod> episodes, Rule.Alerting rule, long intervalMillis) {
    long forMillis = roundedUp(rule.forMillis(), intervalMillis);
    long keepFiringMillis = roundedUp(rule.keepFiringForMillis(), intervalMillis);
    Map<Labels, Long> firingUntil = new HashMap<>();
    List<Firing> alarms = new ArrayList<>();
    for (ConditionPeriod each : episodes) {
      boolean continues = each.fromMillis <= firingUntil.getOrDefault(each.labels, -1L);
      if (continues || forMillis < each.millis()) {
        long until = each.isUnfinished ? Long.MAX_VALUE : each.untilMillis + keepFiringMillis;
        alarms.add(
            Firing.of(each.fromMillis + (continues ? 0 : forMillis), until, each.fromMillis));
        firingUntil.put(each.labels, until);
      }
    }
    return Firing.merged(alarms);
  }

  /** Joins the episodes of each label set across gaps of up to the given length. */
  public static List<ConditionPeriod> bridged(List<ConditionPeriod> episodes, long gapMillis) {
    List<ConditionPeriod> joined = new ArrayList<>();
    Map<Labels, Integer> latest = new HashMap<>();
    for (ConditionPeriod each : episodes) {
      Integer index = latest.get(each.labels);
      if (index != null && each.fromMillis - joined.get(index).untilMillis <= gapMillis) {
        joined.set(
            index,
            new ConditionPeriod(
                each.labels, joined.get(index).fromMillis, each.untilMillis, each.isUnfinished));
      } else {
        latest.put(each.labels, joined.size());
        joined.add(each);
      }
    }
    return joined;
  }

  private static long roundedUp(long millis, long intervalMillis) {
    return (millis + intervalMillis - 1) / intervalMillis * intervalMillis;
  }
}

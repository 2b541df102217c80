package dev.skew.map.trial;

import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.rehearse.tune.rule.Candidates;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What an alert did in one run, before routing.
 *
 * @param ownThreshold the index of the written threshold among the episodes
 * @param transitions the state transitions of the alert as it is written
 * @param episodes the periods in which the condition was true, for each candidate threshold
 * @param failure the first error of its evaluation
 */
record AlertBehavior(
    int ownThreshold,
    List<AlertTransition> transitions,
    List<List<ConditionPeriod>> episodes,
    ThresholdProximity proximity,
    Optional<String> failure) {

  /** Completes the result of the written alert by trying its candidate thresholds on the run. */
  static AlertBehavior measure(
      Candidates candidates,
      List<AlertTransition> transitions,
      Optional<String> failure,
      RunSeries run) {
    return new AlertBehavior(
        candidates.own(),
        transitions,
        episodesByThreshold(candidates, run.readOnly()),
        ThresholdProximity.of(candidates, transitions, run),
        failure);
  }

  private static List<List<ConditionPeriod>> episodesByThreshold(
      Candidates candidates, RunSeries run) {
    RuleGroup group = candidates.group();
    List<List<ConditionPeriod>> episodes = new ArrayList<>();
    boolean canBeCrossed = true;
    for (Rule probe : candidates.probes()) {
      List<AlertTransition> transitions =
          canBeCrossed
              ? ReplayedRules.of(List.of(group.with(List.of(probe))), run).transitionsOf(probe)
              : List.of();
      episodes.add(
          ConditionPeriod.of(
              transitions, run.startMillis(), run.endMillis(), group.intervalMillis()));
      // The most sensitive threshold comes first, so after a silent one the rest are silent too.
      // The exception is a rule that was silenced for exceeding the limit of its group.
      canBeCrossed = !transitions.isEmpty() || group.limit() > 0;
    }
    return List.copyOf(episodes);
  }

  /** This behavior for an identical alert. Empty if that alert has other thresholds to try. */
  Optional<AlertBehavior> sharedWith(Candidates identical) {
    if (identical.expressions().size() != 1) {
      return Optional.empty();
    }
    List<ConditionPeriod> asWritten = episodes.get(ownThreshold);
    return Optional.of(new AlertBehavior(0, transitions, List.of(asWritten), proximity, failure));
  }
}

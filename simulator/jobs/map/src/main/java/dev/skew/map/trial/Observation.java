package dev.skew.map.trial;

import dev.skew.observe.alert.Firing;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.observe.pager.Undelivered;
import java.util.List;
import java.util.Optional;

/**
 * What one alerting rule did in one run.
 *
 * @param observedMillis how long it was evaluated
 * @param alarms the alarms of the rule as written
 * @param episodes the episodes for each of its {@link
 *     dev.skew.rehearse.tune.rule.Candidates#expressions}; empty if it was not evaluated
 * @param incidents the episodes during the known incidents of history; empty for a simulated run
 * @param deliveryProblems why a firing alert reached no receiver
 * @param notes caveats, such as a route that is muted at other times or a gap in history
 * @param failure the first error with which it, or a recording rule that it reads, failed to
 *     evaluate
 */
public record Observation(
    RuleCoverage coverage,
    long observedMillis,
    List<Firing> alarms,
    List<List<ConditionPeriod>> episodes,
    List<List<ConditionPeriod>> incidents,
    ThresholdProximity proximity,
    List<Undelivered> deliveryProblems,
    List<String> notes,
    Optional<String> failure) {

  public static Observation untested(RuleCoverage coverage, List<String> notes) {
    return empty(coverage, notes, Optional.empty());
  }

  /** Nothing but whether it failed to evaluate. */
  Observation onlyFailure() {
    return empty(coverage, List.of(), failure);
  }

  private static Observation empty(
      RuleCoverage coverage, List<String> notes, Optional<String> failure) {
    return new Observation(
        coverage,
        0,
        List.of(),
        List.of(),
        List.of(),
        ThresholdProximity.NONE,
        List.of(),
        notes,
        failure);
  }

  public boolean isEvaluated() {
    return !episodes.isEmpty();
  }

  List<ConditionPeriod> episodes(int expression) {
    return isEvaluated() ? episodes.get(expression) : List.of();
  }
}

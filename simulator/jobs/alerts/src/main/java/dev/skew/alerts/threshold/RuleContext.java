package dev.skew.alerts.threshold;

import dev.skew.alerts.backtest.Backtest;
import dev.skew.alerts.backtest.Firing;
import dev.skew.alerts.backtest.History;
import dev.skew.alerts.backtest.RuleResult;
import dev.skew.alerts.backtest.ScopeLabels;
import dev.skew.alerts.backtest.TimeRanges;
import dev.skew.alerts.context.JobObserver;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.telemetry.Labels;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** One rule with its history, and the terms on which it is studied. */
record RuleContext(
    Backtest backtest,
    RuleResult result,
    Periods periods,
    SearchPolicy policy,
    JobObserver observer) {

  private static final long STEADY_MILLIS = Duration.ofHours(12).toMillis();

  Rule.Alerting rule() {
    return result.rule();
  }

  History history() {
    return backtest.history();
  }

  ScopeLabels scopeLabels() {
    return ScopeLabels.of(rule(), history().settings());
  }

  /**
   * Expects the incidents that concern the rule as a whole, or one of the given series or alerts.
   */
  Scoring scoring(TimeRanges tested, Stream<Labels> series) {
    List<Labels> alerts =
        Stream.concat(Stream.of(Labels.EMPTY), series)
            .distinct()
            .map(scopeLabels()::complete)
            .toList();
    return Scoring.of(history(), tested, incident -> alerts.stream().anyMatch(incident::concerns));
  }

  /**
   * The time in which its pages are counted. A series that exists only now and then, as for a
   * failure, was quiet for the rest of the history.
   */
  TimeRanges exposure() {
    TimeRanges tested = result.tested();
    TimeRanges running = history().recordedTimes();
    boolean isSteady =
        tested.millis() >= Math.min(STEADY_MILLIS, running.millis() / 2)
            && 2 * tested.millis() >= running.intersect(tested.coalesce(Long.MAX_VALUE)).millis();
    return isSteady || tested.isEmpty() ? tested : running;
  }

  /** The result of the rule as it is. */
  Tally tally() {
    return tally(exposure(), result.firings());
  }

  Tally tally(TimeRanges tested, List<Firing> firings) {
    return scoring(tested, firings.stream().map(Firing::labels)).score(rule(), firings).whole();
  }

  Rule.Alerting variant(Expr expression, long forMillis) {
    Rule.Alerting rule = rule();
    return new Rule.Alerting(
        rule.name(),
        expression,
        forMillis,
        rule.keepFiringForMillis(),
        rule.labels(),
        rule.annotations(),
        rule.source());
  }
}

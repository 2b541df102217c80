package dev.skew.history.threshold;

import dev.skew.history.backtest.Backtest;
import dev.skew.history.backtest.History;
import dev.skew.history.backtest.RoutedBacktest;
import dev.skew.history.backtest.RuleResult;
import dev.skew.history.episode.RuleMarks;
import dev.skew.judge.evidence.Episode;
import dev.skew.judge.evidence.ScopeLabels;
import dev.skew.judge.score.Scorecard;
import dev.skew.judge.score.Tally;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.time.TimeRanges;
import dev.skew.runs.job.JobObserver;
import java.util.List;

/** One rule with its history and its marked episodes, and the terms on which it is studied. */
record RuleContext(
    RoutedBacktest routed,
    RuleResult result,
    RuleMarks marks,
    Periods periods,
    SearchPolicy policy,
    JobObserver observer) {

  Rule.Alerting rule() {
    return result.rule();
  }

  Backtest backtest() {
    return routed.backtest();
  }

  History history() {
    return backtest().history();
  }

  ScopeLabels scopeLabels() {
    return ScopeLabels.of(rule(), history().settings().externalLabels());
  }

  TimeRanges exposure() {
    return result.exposureIn(history());
  }

  /** The pages that the budget allows in the time for which the rule has data. */
  double allowedPages() {
    return policy.pagesPerWeek() * (double) exposure().millis() / Tally.WEEK_MILLIS;
  }

  /** Expects the rule's own incidents, and some that it should have caught as well. */
  Scoring scoring(List<Episode> missed) {
    return Scoring.of(routed, result, marks, missed, exposure());
  }

  /** The result of the rule as it is. */
  Scorecard writtenCard() {
    return scoring(List.of()).score(result.firings());
  }

  Rule.Alerting variant(Expr expression, long forMillis) {
    Rule.Alerting rule = rule();
    return rule.withCondition(expression, forMillis);
  }
}

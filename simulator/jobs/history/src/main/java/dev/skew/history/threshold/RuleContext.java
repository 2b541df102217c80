package dev.skew.history.threshold;

import dev.skew.history.backtest.Backtest;
import dev.skew.history.backtest.History;
import dev.skew.history.backtest.RoutedBacktest;
import dev.skew.history.backtest.RuleResult;
import dev.skew.history.episode.RuleMarks;
import dev.skew.judge.evidence.Episode;
import dev.skew.judge.evidence.ScopeLabels;
import dev.skew.judge.rule.RuleLimit;
import dev.skew.judge.score.Scorecard;
import dev.skew.judge.score.Tally;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.time.TimeRanges;
import dev.skew.runs.job.JobObserver;
import java.util.List;
import java.util.OptionalLong;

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
    return backtest().scopeOf(rule());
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

  /** When the rule first fired on a series that an incident concerns; empty if it was silent. */
  OptionalLong firstAlertMillis(Episode incident) {
    ScopeLabels scope = scopeLabels();
    return result.firings().stream()
        .filter(each -> each.range().millisWithin(incident.window()) > 0)
        .filter(each -> incident.concerns(scope.complete(each.labels())))
        .mapToLong(Firing::fromMillis)
        .min();
  }

  /** Whether a further condition can keep the rule silent although its threshold is passed. */
  boolean isGuarded() {
    return RuleLimit.in(rule().expression()).isPresent() && isGuarded(rule().expression());
  }

  private static boolean isGuarded(Expr expression) {
    return expression.withoutParens() instanceof Expr.Binary binary
        && binary.operator().isSet()
        && (binary.operator() != BinaryOperator.OR || isGuarded(binary.left()));
  }

  /** A value of the rule, with its unit. */
  String valueText(double value) {
    return backtest().unitOf(rule()).text(value, 3);
  }

  Rule.Alerting variant(Expr expression, long forMillis) {
    Rule.Alerting rule = rule();
    return rule.withCondition(expression, forMillis);
  }
}

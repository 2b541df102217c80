package dev.skew.alerts.threshold;

import dev.skew.alerts.backtest.Backtest;
import dev.skew.alerts.backtest.BacktestDelivery;
import dev.skew.alerts.backtest.Firing;
import dev.skew.alerts.backtest.ListedIncident;
import dev.skew.alerts.backtest.RuleResult;
import dev.skew.alerts.backtest.TimeRange;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Scores all rules of a set together: any of them may catch an incident, and their pages add up.
 */
final class JointScore {

  private final Backtest backtest;
  private final RuleSet ruleSet;
  private final List<RuleContext> rules;
  private final Scoring scoring;

  JointScore(Backtest backtest, RuleSet ruleSet, List<RuleContext> all) {
    this.backtest = backtest;
    this.ruleSet = ruleSet;
    this.rules =
        all.stream()
            .filter(
                each ->
                    !each.result().tested().isEmpty() && !ExpressionTraits.isHeartbeat(each.rule()))
            .toList();
    // An incident is missed, too, if the rules failed or had lost their data at the time.
    this.scoring =
        Scoring.of(backtest.history(), backtest.history().recordedTimes(), incident -> true);
  }

  List<ListedIncident> incidents() {
    return scoring.expected();
  }

  Tally fired() {
    return tally(RuleResult::firings);
  }

  Tally notified() {
    return delivered((receiver, alert) -> true);
  }

  Tally paged() {
    return delivered(
        (receiver, alert) -> PagingPolicy.isPaging(ruleSet.routing(), receiver, alert));
  }

  private Tally delivered(BiPredicate<String, Labels> counts) {
    Map<Labels, NavigableSet<Long>> times =
        BacktestDelivery.notificationTimes(backtest.notifications(ruleSet.routing()), counts);
    return tally(
        result ->
            ruleSet.unsent().containsKey(result.rule().name())
                ? List.of()
                : result.firings().stream()
                    .flatMap(each -> fromDelivery(each, times).stream())
                    .toList());
  }

  /** The part of a firing after its first notification; empty if it had none. */
  private Optional<Firing> fromDelivery(Firing firing, Map<Labels, NavigableSet<Long>> times) {
    TimeRange range = firing.range();
    return Optional.ofNullable(times.get(backtest.withExternalLabels(firing.labels())))
        .map(each -> each.ceiling(range.fromMillis()))
        .filter(at -> at <= range.toMillis())
        .map(
            at ->
                new Firing(
                    firing.labels(),
                    new TimeRange(at, range.toMillis()),
                    firing.wasAlreadyFiring(),
                    firing.end(),
                    firing.value(),
                    Map.of(),
                    firing.isExcluded()));
  }

  private Tally tally(Function<RuleResult, List<Firing>> counted) {
    Scorecard all = new Scorecard(scoring);
    int falsePages = 0;
    double perWeek = 0;
    for (RuleContext each : rules) {
      List<Firing> firings = counted.apply(each.result());
      all.addAll(each.rule(), firings);
      Tally own = each.tally(each.exposure(), firings);
      falsePages += own.falsePages();
      perWeek += own.falsePagesPerWeek();
    }
    Tally joint = all.whole();
    // The rates add up, so that a new metric is not diluted by the time before it.
    double weeks = falsePages == 0 ? joint.weeks() : falsePages / perWeek;
    return new Tally(joint.incidents(), joint.catches(), falsePages, weeks);
  }
}

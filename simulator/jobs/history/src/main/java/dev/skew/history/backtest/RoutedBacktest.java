package dev.skew.history.backtest;

import dev.skew.judge.evidence.Episode;
import dev.skew.judge.evidence.RuleEpisodes;
import dev.skew.judge.score.FalsePage;
import dev.skew.judge.score.RuleFirings;
import dev.skew.judge.score.Scorecard;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.pager.Deliveries;
import dev.skew.observe.pager.Dispatch;
import dev.skew.observe.pager.Reach;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.time.TimeRange;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.List;
import java.util.function.Function;

/** A backtest under a team's routing. Every count of false pages on a history comes from here. */
public final class RoutedBacktest {

  /** The firings of a rule that can inhibit the alerts of other rules. */
  private record Inhibitor(RuleResult source, List<Firing> firings) {}

  private final Backtest backtest;
  private final RuleSet ruleSet;
  private final Deliveries deliveries;
  private final List<Inhibitor> inhibitors;
  private final Function<RuleResult, RuleEpisodes> episodes;

  public RoutedBacktest(Backtest backtest, RuleSet ruleSet) {
    this.backtest = backtest;
    this.ruleSet = ruleSet;
    this.deliveries = backtest.deliveries(ruleSet.routing(), ruleSet::isSent);
    this.inhibitors =
        backtest.results().stream()
            .filter(each -> ruleSet.isSent(each.rule()))
            .map(this::asInhibitor)
            .toList();
    this.episodes = RuleResult::episodes;
  }

  private RoutedBacktest(RoutedBacktest other, Function<RuleResult, RuleEpisodes> episodes) {
    this.backtest = other.backtest;
    this.ruleSet = other.ruleSet;
    this.deliveries = other.deliveries;
    this.inhibitors = other.inhibitors;
    this.episodes = episodes;
  }

  /** Scores each rule by episodes of its own, instead of all listed incidents. */
  public RoutedBacktest judgedBy(Function<RuleResult, RuleEpisodes> own) {
    return new RoutedBacktest(this, own);
  }

  private Inhibitor asInhibitor(RuleResult result) {
    return new Inhibitor(
        result,
        result.firings().stream()
            .filter(each -> routing().mayInhibitOtherAlerts(each.labels()))
            .toList());
  }

  public Backtest backtest() {
    return backtest;
  }

  public RuleSet ruleSet() {
    return ruleSet;
  }

  /** The routing, with the external labels of the history. */
  public Routing routing() {
    return deliveries.routing();
  }

  /** Whether a rule is not sent, or has fired without ever notifying anyone. */
  public boolean reachesNobody(RuleResult result) {
    List<Firing> firings = result.firings();
    return !ruleSet.isSent(result.rule())
        || (!firings.isEmpty()
            && firings.stream().allMatch(each -> deliveries.of(each).receipts().isEmpty()));
  }

  /**
   * Scores all rules together: any of them may catch an incident, and alerts that are sent together
   * count once. The rules have their indexes in the rule set.
   */
  public Scorecard together(List<Episode> expected, Reach reach) {
    List<RuleFirings> rules = ruleSet.alerts().stream().map(this::counted).toList();
    return new Scorecard(backtest.history().range(), expected, rules, deliveries, reach);
  }

  private RuleFirings counted(Rule.Alerting rule) {
    RuleResult result = backtest.of(rule).orElseThrow();
    boolean counts = !result.tested().isEmpty() && !rule.isHeartbeat();
    return new RuleFirings(
        counts ? result.firings() : List.of(),
        episodes.apply(result),
        result.exposureIn(backtest.history()));
  }

  /** The false pages of one rule as it is written, counted as by {@link #alone}. */
  public List<FalsePage> falsePagesOf(RuleResult result) {
    return alone(
            result,
            new RuleFirings(
                result.firings(), episodes.apply(result), result.exposureIn(backtest.history())),
            List.of())
        .falsePages();
  }

  /**
   * Scores a version of one rule, as if no other rule shared its groups. Other alerts inhibit it as
   * they did, except its own other severities, which may change with it.
   */
  public Scorecard alone(RuleResult written, RuleFirings version, List<Episode> expected) {
    Dispatch dispatch =
        new Dispatch(routing()).add(version.firings(), written.group().intervalMillis());
    for (Inhibitor each : inhibitors) {
      if (!each.source.rule().name().equals(written.rule().name())) {
        dispatch.addInhibitors(each.firings, each.source.group().intervalMillis());
      }
    }
    TimeRange range = backtest.history().range();
    return new Scorecard(
        range, expected, List.of(version), dispatch.until(range.toMillis()), Reach.FIRED);
  }
}

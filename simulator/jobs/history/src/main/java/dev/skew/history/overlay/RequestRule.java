package dev.skew.history.overlay;

import dev.skew.history.backtest.Backtest;
import dev.skew.history.backtest.History;
import dev.skew.history.backtest.RuleResult;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import dev.skew.rehearse.tune.rule.RuleInputs;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An alerting rule that depends only on request metrics, with the times at which it can be tried.
 */
final class RequestRule {

  /** A fault does not wait for a longer window to fill. */
  private static final long MAX_WINDOW_MILLIS = 6 * 3_600_000L;

  /** A new error series needs a second scrape before it has a rate. */
  private static final long SCRAPE_MILLIS = 60_000;

  private final Setting setting;
  private final Rule.Alerting rule;
  private final RuleResult recorded;
  private final List<RequestRead> reads;
  private final List<RuleGroup> recordings;
  private final long faultMillis;
  private final TimeRanges starts;

  /** What all rules are tried with. */
  record Setting(RecordedRequests requests, RuleSet rules, Runnable stopIfCanceled) {}

  /**
   * @param recorded the backtest of the rule, or of the one that it is a variant of
   */
  RequestRule(Setting setting, Rule.Alerting rule, RuleResult recorded) {
    this.setting = setting;
    this.rule = rule;
    this.recorded = recorded;
    this.reads = setting.requests.reads().of(rule.expression());
    List<Rule> read = setting.requests.reads().recordingsOf(rule.expression());
    this.recordings = RuleGroup.only(setting.rules.groups(), read::contains);
    this.faultMillis =
        Math.min(windowMillis(), MAX_WINDOW_MILLIS)
            + rule.forMillis()
            + evaluationDelayMillis()
            + SCRAPE_MILLIS;
    this.starts = healthyStarts();
  }

  private long evaluationDelayMillis() {
    List<RuleGroup> groups = new ArrayList<>(recordings);
    groups.add(recorded.group().with(List.of(rule)));
    return new RuleInputs.Resolver(groups).of(rule).intervalMillis() + intervalMillis();
  }

  /** The rule must be quiet, and all that it reads must be complete and outside incidents. */
  private TimeRanges healthyStarts() {
    History history = requests().history();
    TimeRanges whole = TimeRanges.of(history.range());
    TimeRanges healthy =
        whole
            .minus(history.gaps())
            .minus(history.incomplete())
            .minus(history.incidents().excused());
    TimeRanges times = whole.minus(recorded.firingTimes()).shift(0, -faultMillis);
    for (RequestRead read : reads) {
      long lookback = read.offsetMillis() + Math.min(read.windowMillis(), MAX_WINDOW_MILLIS);
      times =
          times.intersect(
              healthy
                  .minus(requests().partialTimesOf(read))
                  .shift(lookback, read.offsetMillis() - faultMillis));
    }
    return times;
  }

  /** Whether the history has the traffic behind all that the rule reads. */
  boolean isOverlayable(Backtest backtest) {
    boolean recomputes = backtest.history().settings().evaluatesRecordingRules();
    return !reads.isEmpty()
        && reads.stream().noneMatch(read -> requests().countersOf(read).isEmpty())
        && recordings.stream()
            .flatMap(group -> group.rules().stream())
            .allMatch(each -> recomputes && !backtest.storedRecordings().contains(each.name()));
  }

  RequestRule variant(Rule.Alerting other) {
    return new RequestRule(setting, other, recorded);
  }

  Rule.Alerting rule() {
    return rule;
  }

  RecordedRequests requests() {
    return setting.requests;
  }

  List<RequestRead> reads() {
    return reads;
  }

  boolean isAssumed() {
    return reads.stream().anyMatch(read -> read.metric().isAssumed());
  }

  boolean hasFiredInHistory() {
    return !recorded.firings().isEmpty();
  }

  long intervalMillis() {
    return recorded.group().intervalMillis();
  }

  long windowMillis() {
    return reads.stream().mapToLong(RequestRead::windowMillis).max().orElse(0);
  }

  boolean isWindowFilled() {
    return windowMillis() <= MAX_WINDOW_MILLIS;
  }

  long faultMillis() {
    return faultMillis;
  }

  TimeRange faultFrom(long startMillis) {
    return new TimeRange(startMillis, startMillis + faultMillis);
  }

  boolean canStartAt(long startMillis) {
    return starts.contains(startMillis);
  }

  WindowReplay replayWith(OverlaidFault fault) {
    return replayOn(fault.laidOver(requests()).series());
  }

  WindowReplay replayAsRecorded() {
    return replayOn(requests().history().series());
  }

  private WindowReplay replayOn(SeriesSource source) {
    setting.stopIfCanceled.run();
    return new WindowReplay(source, recordings, requests().history().settings());
  }

  /** When its alerts start and stop firing in a fault; empty if an evaluation fails. */
  Optional<List<AlertTransition>> alertsIn(OverlaidFault fault) {
    return replayWith(fault).alerts(alone(rule.expression(), rule.forMillis()), fault.range());
  }

  boolean firesIn(OverlaidFault fault) {
    return !alertsIn(fault).orElse(List.of()).isEmpty();
  }

  boolean isQuietIn(TimeRange range) {
    return replayAsRecorded()
        .alerts(alone(rule.expression(), rule.forMillis()), range)
        .filter(List::isEmpty)
        .isPresent();
  }

  /** Whether a part of the expression returns a series at any time in a range. */
  boolean holds(Expr condition, WindowReplay replay, TimeRange range) {
    return !replay.alerts(alone(condition, 0), range).orElse(List.of()).isEmpty();
  }

  private RuleGroup alone(Expr expression, long forMillis) {
    return recorded
        .group()
        .with(List.of(rule.withCondition(expression, forMillis).withAnnotations(Map.of())));
  }
}

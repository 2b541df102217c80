package dev.skew.history.ruletest;

import dev.skew.history.backtest.Backtest;
import dev.skew.history.backtest.History;
import dev.skew.history.threshold.Moment;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/**
 * What a rule did in a moment of the history, which its test must show too.
 *
 * @param series the labels of the result series concerned
 * @param checked the period from the first to the last evaluation that the test may check
 * @param firedAtMillis empty for a near miss
 * @param storedRecordings the recording rules whose inputs the history lacks
 */
record RecordedOutcome(
    Labels series, TimeRange checked, OptionalLong firedAtMillis, List<String> storedRecordings) {
  /** An alert may fire this long before the listed start of its incident. */
  private static final long LEAD_MILLIS = 3_600_000;

  static RecordedOutcome of(TestedRule rule, Moment moment) throws NoTestException {
    Backtest backtest = backtest(rule, moment);
    TimeRange range = moment.range();
    Labels wanted = rule.inherited(moment.series());
    List<Firing> firings =
        backtest.of(rule.alert()).orElseThrow().firings().stream()
            .filter(each -> each.range().toMillis() > range.fromMillis())
            .filter(each -> Excerpt.agree(wanted, each.labels()))
            .toList();
    long interval = rule.intervalMillis();

    if (moment.kind() == Moment.Kind.NEAR_MISS) {
      if (!firings.isEmpty()) {
        throw new NoTestException("the rule fires then");
      }
      long last = range.toMillis() - Math.floorMod(range.toMillis(), interval);
      long first = range.fromMillis() + Math.floorMod(-range.fromMillis(), interval);
      TimeRange checked = new TimeRange(Math.min(first, last - interval), last);
      return new RecordedOutcome(
          moment.series(), checked, OptionalLong.empty(), backtest.storedRecordings());
    }

    Firing firing = deciding(firings, range);
    long at = firing.range().fromMillis();
    return new RecordedOutcome(
        moment.series().isEmpty() ? rule.inherited(firing.labels()) : moment.series(),
        new TimeRange(at - 2 * interval, at + interval),
        OptionalLong.of(at),
        backtest.storedRecordings());
  }

  private static Firing deciding(List<Firing> firings, TimeRange range) throws NoTestException {
    if (firings.isEmpty()) {
      throw new NoTestException("the rule does not fire then");
    }
    return firings.stream()
        .filter(each -> !each.wasAlreadyFiring())
        .min(Comparator.comparing(each -> each.range().fromMillis() < range.fromMillis()))
        .orElseThrow(() -> new NoTestException("the rule was already firing long before"));
  }

  /** A backtest reads its series whole, so it gets only their samples around the moment. */
  private static Backtest backtest(TestedRule rule, Moment moment) {
    History whole = moment.history();
    long from = Math.max(whole.range().fromMillis(), moment.range().fromMillis() - LEAD_MILLIS);
    TimeRange range = new TimeRange(from, moment.range().toMillis());
    TimeRange warmedUp = new TimeRange(from - LEAD_MILLIS, range.toMillis());
    AlertInputs inputs =
        AlertInputs.of(rule, warmedUp, whole.settings().lookbackMillis(), each -> true);
    TimeRanges times = inputs.times().union(TimeRanges.of(warmedUp));
    SeriesSource clipped =
        (matchers, fromMillis, toMillis) ->
            whole.series().select(matchers, fromMillis, toMillis).stream()
                .<Series>map(each -> new Excerpt.Clipped(each, times))
                .toList();
    History part = whole.with(clipped, range);
    return Backtest.run(part, inputs.groups(), each -> List.of(), each -> {});
  }
}

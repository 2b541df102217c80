package dev.skew.history.backtest;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import dev.skew.observe.time.TimeText;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The end of a rule's data, while the history continues.
 *
 * @param range the period from the last sample to the end of the history
 */
public record DataLoss(TimeRange range, List<Expr.VectorSelector> selectors) {

  /** A restart or a deployment explains a shorter absence. */
  private static final long MIN_MILLIS = Duration.ofHours(1).toMillis();

  /** A series that was present for less of the time comes and goes by its nature. */
  private static final double MIN_PRESENCE = 0.9;

  static Optional<DataLoss> of(Rule.Alerting rule, DataCoverage coverage, History history) {
    TimeRanges present = coverage.of(rule).times().intersect(history.range());
    if (present.isEmpty()) {
      return Optional.empty();
    }
    long end = present.list().get(present.list().size() - 1).toMillis();
    TimeRange before = new TimeRange(history.range().fromMillis(), end);
    TimeRange after = new TimeRange(end, history.range().toMillis());
    TimeRanges recorded = history.recordedTimes().minus(history.incomplete());
    if (recorded.millisWithin(after) < MIN_MILLIS
        || (double) present.millis() < MIN_PRESENCE * (double) recorded.millisWithin(before)) {
      return Optional.empty();
    }
    List<Expr.VectorSelector> ended =
        ExpressionTraits.selectors(rule.expression())
            .distinct()
            .filter(each -> !coverage.timesOf(each).contains(after.toMillis() - 1))
            .toList();
    return ended.isEmpty() ? Optional.empty() : Optional.of(new DataLoss(after, ended));
  }

  public String description() {
    return "%s has been gone for the last %s, since %s, while other series continue"
        .formatted(
            PromqlEngine.format(selectors.get(0)),
            TimeText.duration(range.millis()),
            TimeText.minute(range.fromMillis()));
  }
}

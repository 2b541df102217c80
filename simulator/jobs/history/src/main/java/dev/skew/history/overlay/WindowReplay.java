package dev.skew.history.overlay;

import dev.skew.history.backtest.EvaluationSettings;
import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Phases;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RuleReplay;
import dev.skew.observe.alert.RuleSetup;
import dev.skew.observe.alert.SampleAppender;
import dev.skew.observe.alert.TransitionSink;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.observe.template.TemplateFacts;
import dev.skew.observe.time.TimeRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Evaluates rules in a short range. Recording rules are evaluated for the times that a query reads,
 * so an offset of a week costs no more than none.
 */
final class WindowReplay implements SeriesSource {

  private final SeriesSource scraped;
  private final List<RuleGroup> recordings;
  private final PromqlEngine engine;
  private final TemplateFacts.Server server;
  private boolean hasFailed;

  /**
   * @param recordings groups of recording rules, none of which depends on itself
   */
  WindowReplay(SeriesSource scraped, List<RuleGroup> recordings, EvaluationSettings settings) {
    this.scraped = scraped;
    this.recordings = recordings;
    this.engine =
        new PromqlEngine(
            new PromqlOptions(
                settings.mode(),
                /* delaysNames= */ false,
                settings.lookbackMillis(),
                settings.intervalMillis(),
                PromqlOptions.Limits.DEFAULT));
    this.server = new TemplateFacts.Server(settings.externalLabels(), "");
  }

  /** When the alerts of a group start and stop firing; empty if an evaluation fails. */
  Optional<List<AlertTransition>> alerts(RuleGroup group, TimeRange range) {
    List<AlertTransition> transitions = run(group, range, (series, atMillis, value) -> {});
    return hasFailed ? Optional.empty() : Optional.of(transitions);
  }

  /** The value of each series of an expression, without NaN; none if the query fails. */
  Map<Labels, Double> values(Expr expression, long atMillis) {
    try {
      Map<Labels, Double> values = new TreeMap<>();
      engine.range(expression, this, atMillis, atMillis, 1).series().stream()
          .filter(each -> !each.samples().isEmpty() && !Double.isNaN(each.samples().valueAt(0)))
          .forEach(each -> values.put(each.labels(), each.samples().valueAt(0)));
      return values;
    } catch (PromqlException e) {
      return Map.of();
    }
  }

  @Override
  public List<Series> select(List<LabelMatcher> matchers, long fromMillis, long toMillis) {
    List<RuleGroup> writers = RuleGroup.only(recordings, rule -> rule.mayFeed(matchers));
    if (writers.isEmpty()) {
      return scraped.select(matchers, fromMillis, toMillis);
    }
    TimeSeriesStore written = new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS);
    writers.forEach(group -> run(group, new TimeRange(fromMillis, toMillis), written::offer));
    return written.select(matchers, fromMillis, toMillis);
  }

  private List<AlertTransition> run(RuleGroup group, TimeRange range, SampleAppender output) {
    List<AlertTransition> transitions = new ArrayList<>();
    TransitionSink sink =
        new TransitionSink() {
          @Override
          public void accept(Rule.Alerting rule, AlertTransition transition) {
            if (transition.to() == AlertState.FIRING || transition.from() == AlertState.FIRING) {
              transitions.add(transition);
            }
          }

          @Override
          public void failed(Rule rule, long atMillis, String error) {
            hasFailed = true;
          }
        };
    RuleSetup setup = new RuleSetup(engine, this, output, Phases.NONE, server);
    RuleReplay.run(
        List.of(group), rule -> List.of(), setup, range.fromMillis(), range.toMillis(), sink);
    return transitions;
  }
}

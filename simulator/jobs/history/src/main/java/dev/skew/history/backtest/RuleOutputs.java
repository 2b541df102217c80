package dev.skew.history.backtest;

import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Series;
import java.util.ArrayList;
import java.util.List;

/** Identifies the series that a rule writes. */
final class RuleOutputs {
  private RuleOutputs() {}

  /** Matches the series that a server stored when it evaluated the rule. */
  static List<LabelMatcher> matchers(Rule rule) {
    List<LabelMatcher> matchers = new ArrayList<>();
    if (rule instanceof Rule.Recording recording) {
      matchers.add(LabelMatcher.equal(Labels.NAME, rule.name()));
      recording.labels().forEach((name, value) -> matchers.add(LabelMatcher.equal(name, value)));
    } else {
      matchers.add(LabelMatcher.equal(AlertTransition.ALERT_NAME, rule.name()));
    }
    return matchers;
  }

  static List<Series> stored(Rule rule, History history) {
    List<LabelMatcher> matchers = matchers(rule);
    matchers.add(LabelMatcher.equal(Labels.NAME, rule.metrics().get(0)));
    return history
        .series()
        .select(matchers, history.range().fromMillis(), history.range().toMillis());
  }
}

package dev.skew.monitoring.ruler;

import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.AlertTemplate;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Gives rules a label that their ruler adds. */
public final class AddedLabel {
  private AddedLabel() {}

  /** The same rules, in which each alert has the label with a constant value. */
  public static RuleUnit in(
      RuleUnit unit, String name, BiFunction<RuleGroup, Rule.Alerting, String> value) {
    return unit.withRules(
        (group, rule) ->
            rule instanceof Rule.Alerting alert
                ? labeled(alert, name, value.apply(group, alert))
                : rule);
  }

  /** Gives the label to each alerting and recording rule that does not set it. */
  public static RuleUnit unlessSet(RuleUnit unit, String name, String value) {
    return unit.withRules((group, rule) -> withDefault(rule, name, value));
  }

  private static Rule withDefault(Rule rule, String name, String value) {
    if (rule instanceof Rule.Alerting alert) {
      return alert.labels().containsKey(name) ? alert : labeled(alert, name, value);
    }
    Labels own = ((Rule.Recording) rule).labels();
    return own.has(name)
        ? rule
        : new Rule.Recording(rule.name(), rule.expression(), own.with(name, value), rule.source());
  }

  private static Rule labeled(Rule.Alerting alert, String name, String value) {
    Map<String, AlertTemplate> labels = new TreeMap<>(alert.labels());
    labels.put(name, AlertTemplate.literal(alert.name(), value));
    return alert.withLabels(labels);
  }
}

package dev.skew.history.ruletest;

import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.AlertTemplate;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * An alerting rule among all the rules that promtool loads with it.
 *
 * @param group the one of {@code groups} that contains it
 */
public record TestedRule(Rule.Alerting alert, RuleGroup group, List<RuleGroup> groups) {

  /** Finds a rule by its definition, because written rules have been parsed anew. */
  public static TestedRule find(Rule.Alerting wanted, List<RuleGroup> groups)
      throws NoTestException {
    for (RuleGroup group : groups) {
      for (Rule rule : group.rules()) {
        if (rule instanceof Rule.Alerting alert && areAlike(alert, wanted)) {
          return new TestedRule(alert, group, groups);
        }
      }
    }
    throw new NoTestException("the rule files do not contain this version of the rule");
  }

  private static boolean areAlike(Rule.Alerting one, Rule.Alerting other) {
    return one.name().equals(other.name())
        && one.forMillis() == other.forMillis()
        && PromqlEngine.format(one.expression()).equals(PromqlEngine.format(other.expression()))
        && AlertTemplate.texts(one.labels()).equals(AlertTemplate.texts(other.labels()));
  }

  public long intervalMillis() {
    return group.intervalMillis();
  }

  /** The labels of a result series that its alert has too. */
  Labels inherited(Labels labels) {
    return labels
        .withoutName()
        .without(alert.labels().keySet())
        .with(AlertTransition.ALERT_NAME, "");
  }

  /** The labels that tell its alert for a series from other alerts of the same name. */
  Labels identity(Labels series) {
    Map<String, String> labels = inherited(series).toMap();
    labels.putAll(alert.constantLabels());
    return Labels.of(labels);
  }

  /** The groups that decide the alerts of its name, which promtool must evaluate in this order. */
  public List<String> groupOrder() throws NoTestException {
    AlertInputs inputs = AlertInputs.ofNamesakes(this);
    List<String> names = inputs.groups().stream().map(RuleGroup::name).toList();
    boolean readsRules = !inputs.rules().allMatch(rule -> rule.name().equals(alert.name()));
    if (!readsRules || names.size() == 1) {
      return List.of();
    }
    for (String name : names) {
      if (Collections.frequency(names, name) > 1) {
        throw new NoTestException(
            "promtool cannot order two groups that are both named %s; rename one".formatted(name));
      }
    }
    return names;
  }
}

package dev.skew.monitoring.operator;

import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.AlertTemplate;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * What the operator changes in a PrometheusRule before a server loads it ({@code
 * pkg/operator/rules.go}).
 *
 * @param dropsGroupLabels true for a server before Prometheus 3
 */
record RuleChanges(Optional<EnforcedLabel> enforced, boolean dropsGroupLabels) {

  RuleUnit applyTo(RuleUnit unit) {
    if (enforced.isEmpty() && !dropsGroupLabels) {
      return unit;
    }
    return unit.withRules((group, rule) -> change(rule));
  }

  private Rule change(Rule rule) {
    Expr expression =
        enforced.map(label -> label.restrict(rule.expression())).orElse(rule.expression());
    if (rule instanceof Rule.Alerting alert) {
      return alert
          .withCondition(expression, alert.forMillis())
          .withLabels(
              changeLabels(
                  rule, alert.labels(), value -> AlertTemplate.literal(alert.name(), value)));
    }
    Map<String, String> labels =
        changeLabels(rule, ((Rule.Recording) rule).labels().toMap(), value -> value);
    return new Rule.Recording(rule.name(), expression, Labels.of(labels), rule.source());
  }

  private <T> Map<String, T> changeLabels(
      Rule rule, Map<String, T> labels, Function<String, T> toValue) {
    Map<String, T> changed = new TreeMap<>(labels);
    if (dropsGroupLabels) {
      changed.keySet().retainAll(PartialLabels.of(rule.source().get("labels")).names());
    }
    enforced.ifPresent(label -> changed.put(label.name(), toValue.apply(label.value())));
    return changed;
  }
}

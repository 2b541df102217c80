package dev.skew.observe.ruletest;

import static dev.skew.kernel.text.YamlText.quoted;

import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.RuleStatus;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The alerts of one name after an evaluation, in the syntax of a rule test file.
 *
 * @param firing the firing alerts, with their labels and annotations
 * @param samples the samples of {@code ALERTS}, including pending alerts
 */
public record AlertExpectation(
    String alert, long atMillis, List<String> firing, List<String> samples) {

  public static AlertExpectation of(String alert, long atMillis, List<RuleStatus> statuses) {
    List<String> firing = new ArrayList<>();
    List<String> samples = new ArrayList<>();
    for (RuleStatus status : statuses) {
      for (RuleStatus.Alert each : status.alerts()) {
        if (each.labels().get(AlertTransition.ALERT_NAME).equals(alert)) {
          if (each.state() == AlertState.FIRING) {
            firing.add(fired(each));
          }
          samples.add(sample(each));
        }
      }
    }
    return new AlertExpectation(alert, atMillis, firing, samples);
  }

  private static String fired(RuleStatus.Alert alert) {
    Labels labels = alert.labels().with(AlertTransition.ALERT_NAME, "");
    return "{exp_labels: %s, exp_annotations: %s}"
        .formatted(map(labels.toMap()), map(alert.annotations()));
  }

  private static String sample(RuleStatus.Alert alert) {
    Labels labels = alert.labels().with(Labels.NAME, "ALERTS");
    return "{labels: %s, value: 1}"
        .formatted(quoted(labels.with("alertstate", alert.state().label()).toString()));
  }

  private static String map(Map<String, String> values) {
    return values.entrySet().stream()
        .map(each -> key(each.getKey()) + ": " + quoted(each.getValue()))
        .collect(Collectors.joining(", ", "{", "}"));
  }

  private static String key(String name) {
    return name.matches("(?!(?i:null)$)[A-Za-z_]\\w*") ? name : quoted(name);
  }

  /** An item of {@code alert_rule_test}. */
  public String asAlertTest() {
    return "  - eval_time: %s\n    alertname: %s\n    exp_alerts:%s\n"
        .formatted(Durations.format(atMillis), quoted(alert), list(firing));
  }

  /** An item of {@code promql_expr_test}. */
  String asExpressionTest() {
    return "  - eval_time: %s\n    expr: %s\n    exp_samples:%s\n"
        .formatted(
            Durations.format(atMillis),
            quoted(Labels.of(Labels.NAME, "ALERTS", AlertTransition.ALERT_NAME, alert).toString()),
            list(samples));
  }

  private static String list(List<String> items) {
    return items.isEmpty()
        ? " []"
        : items.stream().map(each -> "\n    - " + each).collect(Collectors.joining());
  }
}

package dev.skew.observe.alert;

import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.AlertTemplate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A recording or alerting rule. */
public sealed interface Rule {

  /** The name of the alert or the recorded metric. */
  String name();

  Expr expression();

  /** The rule's YAML fields, for reporting source positions. */
  Map<String, YamlValue> source();

  /** The metrics that it writes. */
  default List<String> metrics() {
    return this instanceof Alerting ? List.of("ALERTS", "ALERTS_FOR_STATE") : List.of(name());
  }

  /** The labels that all its series have, with the name of the recorded metric or of the alert. */
  default Labels staticLabels() {
    return this instanceof Alerting alert
        ? Labels.of(alert.constantLabels()).with(AlertTransition.ALERT_NAME, name())
        : ((Recording) this).labels().with(Labels.NAME, name());
  }

  /** Whether the matchers of a selector may select its output. */
  default boolean mayFeed(List<LabelMatcher> selector) {
    List<LabelMatcher> ofName =
        selector.stream().filter(each -> each.name().equals(Labels.NAME)).toList();
    return metrics().stream().anyMatch(name -> ofName.stream().allMatch(each -> each.matches(name)))
        && LabelMatcher.allow(selector, staticLabels());
  }

  /** Records the result of an expression as new series. */
  record Recording(String name, Expr expression, Labels labels, Map<String, YamlValue> source)
      implements Rule {}

  /**
   * Raises an alert for each series that an expression returns, whatever its value.
   *
   * @param forMillis how long the series must be continuously present before the alert fires
   * @param keepFiringForMillis how long the alert keeps firing after the series disappears
   * @param labels sorted by name, including those of the group
   * @param annotations sorted by name
   */
  record Alerting(
      String name,
      Expr expression,
      long forMillis,
      long keepFiringForMillis,
      Map<String, AlertTemplate> labels,
      Map<String, AlertTemplate> annotations,
      Map<String, YamlValue> source)
      implements Rule {

    /** Whether it fires by design, as {@code Watchdog} does with {@code vector(1)}. */
    public boolean isHeartbeat() {
      return !expression.readsSeries() || name.matches("(?i)watchdog|.*deadmans?s[wn]itch");
    }

    /** The labels whose templates are plain text. */
    public Map<String, String> constantLabels() {
      Map<String, AlertTemplate> constant = new TreeMap<>(labels);
      constant.values().removeIf(each -> !each.isConstant());
      return AlertTemplate.texts(constant);
    }

    public Alerting named(String other) {
      return new Alerting(
          other, expression, forMillis, keepFiringForMillis, labels, annotations, source);
    }

    /** A copy with another expression and {@code for}. */
    public Alerting withCondition(Expr other, long millis) {
      return new Alerting(name, other, millis, keepFiringForMillis, labels, annotations, source);
    }

    public Alerting withLabels(Map<String, AlertTemplate> others) {
      return new Alerting(
          name, expression, forMillis, keepFiringForMillis, others, annotations, source);
    }

    public Alerting withAnnotations(Map<String, AlertTemplate> others) {
      return new Alerting(name, expression, forMillis, keepFiringForMillis, labels, others, source);
    }
  }
}

package dev.skew.observe.alert;

import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.AlertTemplate;
import java.util.Map;

/** A recording or alerting rule. */
public sealed interface Rule {

  /** The name of the alert or the recorded metric. */
  String name();

  Expr expression();

  /** The rule's YAML fields, for reporting source positions. */
  Map<String, YamlValue> source();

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
  }
}

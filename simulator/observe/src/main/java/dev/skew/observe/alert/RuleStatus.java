package dev.skew.observe.alert;

import dev.skew.observe.telemetry.Labels;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The state of a rule after its last evaluation.
 *
 * @param evaluatedAtMillis the time of that evaluation; empty before the first
 * @param error its error; empty on success
 * @param alerts the pending and firing alerts, sorted by labels
 */
public record RuleStatus(
    RuleGroup group, Rule rule, OptionalLong evaluatedAtMillis, String error, List<Alert> alerts) {

  /**
   * A pending or firing alert.
   *
   * @param activeAtMillis when it became active
   * @param value the series' last value
   */
  public record Alert(
      Labels labels,
      AlertState state,
      long activeAtMillis,
      double value,
      Map<String, String> annotations) {}
}

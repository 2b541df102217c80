package dev.skew.serve.sandbox;

import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleStatus;
import dev.skew.observe.telemetry.Labels;
import dev.skew.serve.prometheus.ClockMap;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The firing alerts of a sandbox, with wall-clock times, for an external Alertmanager.
 *
 * @param sandbox the sandbox ID
 */
public record FiringAlerts(String sandbox, List<Alert> alerts) {

  public FiringAlerts {
    alerts = List.copyOf(alerts);
  }

  static FiringAlerts of(String sandbox, List<RuleStatus> rules, ClockMap clock) {
    List<Alert> alerts = new ArrayList<>();
    for (RuleStatus rule : rules) {
      for (RuleStatus.Alert each : rule.alerts()) {
        if (each.state() == AlertState.FIRING) {
          // Alertmanager counts group_wait from this time.
          long firedAtMillis = each.activeAtMillis() + ((Rule.Alerting) rule.rule()).forMillis();
          Instant since = Instant.ofEpochMilli(clock.toWall(firedAtMillis));
          alerts.add(new Alert(each.labels(), each.annotations(), since));
        }
      }
    }
    return new FiringAlerts(sandbox, alerts);
  }

  public record Alert(Labels labels, Map<String, String> annotations, Instant startsAt) {}
}

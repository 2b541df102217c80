package dev.skew.serve.sandbox;

import dev.skew.observe.telemetry.Labels;
import java.time.Instant;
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

  public record Alert(Labels labels, Map<String, String> annotations, Instant startsAt) {}
}

package dev.skew.observe.pager;

import dev.skew.observe.telemetry.Labels;
import java.util.List;
import java.util.Map;

/**
 * A notification.
 *
 * @param atMillis when it is sent, since the epoch
 * @param group the labels by which the route grouped its alerts
 * @param alerts sorted by labels
 */
public record Page(long atMillis, String receiver, Labels group, List<Alert> alerts) {

  public Page {
    alerts = List.copyOf(alerts);
  }

  /**
   * An alert in a notification.
   *
   * @param isFiring false if it is resolved
   * @param startedAtMillis when it began to fire
   */
  public record Alert(
      Labels labels, Map<String, String> annotations, boolean isFiring, long startedAtMillis) {}

  /** Whether any of its alerts is firing. */
  public boolean isFiring() {
    return alerts.stream().anyMatch(Alert::isFiring);
  }
}

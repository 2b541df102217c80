package dev.skew.rehearse.monitor;

import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.AlertTransition;
import java.util.HashMap;
import java.util.Map;

/** Groups the firing alerts of one name, across instances and severities, into incidents. */
final class AlertIncidents {

  private final Map<String, Integer> firing = new HashMap<>();

  /**
   * Records a transition, and returns whether it is the first firing alert of its name. Must be
   * called for every transition.
   */
  boolean startsIncident(AlertTransition transition) {
    String alert = transition.alertName();
    if (transition.to() == AlertState.FIRING) {
      return firing.merge(alert, 1, Integer::sum) == 1;
    }
    if (transition.from() == AlertState.FIRING) {
      firing.merge(alert, -1, Integer::sum);
    }
    return false;
  }

  /** Whether any alert with this name is firing. */
  boolean isFiring(String alert) {
    return firing.getOrDefault(alert, 0) > 0;
  }
}

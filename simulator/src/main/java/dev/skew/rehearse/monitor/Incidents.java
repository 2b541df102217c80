package dev.skew.rehearse.monitor;

import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.AlertTransition;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells incidents from alerts: one raises several alerts of a name, for each instance and severity.
 */
final class Incidents {

  private final Map<String, Integer> firing = new HashMap<>();

  /** Whether an alert has begun to fire while no other of its name did; to be asked of each. */
  boolean beginsWith(AlertTransition transition) {
    String alert = transition.alertName();
    if (transition.to() == AlertState.FIRING) {
      return firing.merge(alert, 1, Integer::sum) == 1;
    }
    if (transition.from() == AlertState.FIRING) {
      firing.merge(alert, -1, Integer::sum);
    }
    return false;
  }

  /** Whether any alert of a name fires. */
  boolean isOn(String alert) {
    return firing.getOrDefault(alert, 0) > 0;
  }
}

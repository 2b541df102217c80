package dev.skew.observe.alert;

import dev.skew.observe.telemetry.Labels;
import java.util.Map;

/**
 * A state change of an alert.
 *
 * @param atMillis the evaluation time, since the epoch
 * @param labels the alert's identity, including {@code alertname}
 * @param activeAtMillis when the alert became active
 * @param value the series' last value
 * @param annotations the annotations as of the transition, sorted by name
 */
public record AlertTransition(
    long atMillis,
    Labels labels,
    AlertState from,
    AlertState to,
    long activeAtMillis,
    double value,
    Map<String, String> annotations) {

  /** The label that holds the name of an alert. */
  public static final String ALERT_NAME = "alertname";

  public String alertName() {
    return labels.get(ALERT_NAME);
  }
}

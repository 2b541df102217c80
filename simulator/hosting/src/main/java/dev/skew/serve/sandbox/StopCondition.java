package dev.skew.serve.sandbox;

import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.serve.prometheus.AlertCondition;
import dev.skew.serve.prometheus.MonitoredCondition;
import dev.skew.serve.prometheus.QueryCondition;

/**
 * What a {@link ClockMove} waits for.
 *
 * @param subject a PromQL expression, or the name of an alert
 */
public record StopCondition(Kind kind, String subject) {

  public enum Kind {
    /** The expression returns a series, as that of an active alert does. */
    QUERY,
    /** At least one instance of the alert fires. */
    ALERT_FIRING,
    /** The alert has fired, and none of its instances fires now. */
    ALERT_RESOLVED
  }

  /**
   * Prepares it for evaluation on the monitoring of a run.
   *
   * @throws IllegalArgumentException if the expression is invalid or the alert is unknown
   */
  public MonitoredCondition on(Monitoring monitoring) {
    return switch (kind) {
      case QUERY -> new QueryCondition(monitoring, subject);
      case ALERT_FIRING -> new AlertCondition(monitoring, subject, true);
      case ALERT_RESOLVED -> new AlertCondition(monitoring, subject, false);
    };
  }
}

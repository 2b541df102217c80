package dev.skew.rehearse.simulation;

import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.template.AlertTemplate;
import java.util.List;
import java.util.Set;

/**
 * A time in which an alert calls a person, whatever the hour.
 *
 * @param toNanos when it was over; {@link Long#MAX_VALUE} while it lasts
 */
public record Alarm(String alert, long fromNanos, long toNanos) {

  /** Severities that wait until somebody looks. */
  private static final Set<String> WAKES_NOBODY =
      Set.of("info", "none", "ticket", "warn", "warning");

  /** The alarms of a run so far, in the order in which their alerts began. */
  public static List<Alarm> of(AlertHistory alerts) {
    return alerts.episodes().stream()
        .filter(Alarm::isRaisedBy)
        .map(
            each ->
                new Alarm(
                    each.alertName(),
                    alerts.nanosAt(each.firedAtMillis().orElseThrow()),
                    each.endedAtMillis().isPresent()
                        ? alerts.nanosAt(each.endedAtMillis().getAsLong())
                        : Long.MAX_VALUE))
        .toList();
  }

  public static boolean isRaisedBy(AlertEpisode alert) {
    return alert.firedAtMillis().isPresent() && isFor(alert.labels().get("severity"));
  }

  /** Whether alerts of a severity are for a person at once. */
  public static boolean isFor(String severity) {
    return !WAKES_NOBODY.contains(severity);
  }

  /** Whether the severity of a rule allows it to page. */
  public static boolean mayBeRaisedBy(Rule.Alerting rule) {
    AlertTemplate severity = rule.labels().get("severity");
    return severity == null || isFor(severity.text());
  }
}

package dev.skew.rehearse.review;

import dev.skew.observe.alert.AlertEpisode;
import dev.skew.rehearse.drill.HiddenFault;
import dev.skew.rehearse.simulation.AlertHistory;
import java.util.Comparator;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What an ideal responder could have seen first of a fault.
 *
 * @param atNanos when the first shipped alert that tells of such a fault became active, while it
 *     was there; empty where none did
 * @param alert its name and what it is about; empty where there was none
 */
public record Sign(HiddenFault fault, OptionalLong atNanos, String alert) {

  static Sign of(HiddenFault fault, AlertHistory alerts, Set<String> builtInAlerts) {
    // The subject of a custom alert is unknown, so it counts if it began during the fault and
    // fired.
    return alerts.episodes().stream()
        .filter(
            each ->
                fault.what().alerts().contains(each.alertName())
                    || (!builtInAlerts.contains(each.alertName())
                        && each.firedAtMillis().isPresent()))
        .filter(each -> alerts.nanosAt(each.activeAtMillis()) >= fault.beganNanos())
        .filter(each -> alerts.nanosAt(each.activeAtMillis()) <= fault.resolvedNanos())
        .min(Comparator.comparingLong(AlertEpisode::activeAtMillis))
        .map(
            each ->
                new Sign(
                    fault,
                    OptionalLong.of(alerts.nanosAt(each.activeAtMillis())),
                    ReviewWords.alert(each)))
        .orElse(new Sign(fault, OptionalLong.empty(), ""));
  }
}

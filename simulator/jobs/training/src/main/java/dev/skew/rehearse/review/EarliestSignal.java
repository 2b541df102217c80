package dev.skew.rehearse.review;

import dev.skew.observe.alert.AlertEpisode;
import dev.skew.rehearse.drill.HiddenFault;
import dev.skew.rehearse.simulation.AlertHistory;
import java.util.Comparator;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The earliest signal of a fault that a responder could have seen.
 *
 * @param atNanos when the first matching alert became active during the fault; empty if none did
 * @param alert its name and labels; empty if there was none
 */
public record EarliestSignal(HiddenFault fault, OptionalLong atNanos, String alert) {

  static EarliestSignal of(HiddenFault fault, AlertHistory alerts, Set<String> builtInAlerts) {
    // The subject of a custom alert is unknown, so it counts if it began during the fault and
    // fired.
    return alerts.episodes().stream()
        .filter(
            each ->
                fault.what().alerts().contains(each.alertName())
                    || (!builtInAlerts.contains(each.alertName())
                        && each.firedAtMillis().isPresent()))
        .filter(each -> alerts.nanosAt(each.activeAtMillis()) >= fault.startNanos())
        .filter(each -> alerts.nanosAt(each.activeAtMillis()) <= fault.resolvedNanos())
        .min(Comparator.comparingLong(AlertEpisode::activeAtMillis))
        .map(
            each ->
                new EarliestSignal(
                    fault,
                    OptionalLong.of(alerts.nanosAt(each.activeAtMillis())),
                    ReviewText.alert(each)))
        .orElse(new EarliestSignal(fault, OptionalLong.empty(), ""));
  }
}

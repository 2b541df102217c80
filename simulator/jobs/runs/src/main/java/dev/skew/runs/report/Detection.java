package dev.skew.runs.report;

import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.runs.result.DisplayText;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One firing of an alert at one severity: a period in which any of its instances fired.
 *
 * @param resolvedNanos when its last instance resolved; empty if one was firing at the end
 * @param after the latest fault that started before the alert became pending, preferably one that
 *     was still active. This is an order in time and not proof of a cause.
 * @param isSpurious whether it fired only because series are missing
 */
public record Detection(
    String alert,
    String severity,
    long firedNanos,
    OptionalLong resolvedNanos,
    Optional<InjectedFault> after,
    boolean isSpurious) {

  /** Takes episodes that overlap, in order of firing time. */
  static Detection of(
      List<AlertEpisode> episodes,
      AlertHistory alerts,
      List<InjectedFault> faults,
      boolean isSpurious) {
    AlertEpisode first = episodes.get(0);
    long pendingNanos = alerts.nanosAt(first.activeAtMillis());
    boolean isResolved = episodes.stream().allMatch(each -> each.endedAtMillis().isPresent());
    return new Detection(
        first.alertName(),
        severityOf(first),
        alerts.nanosAt(first.firedAtMillis().getAsLong()),
        isResolved
            ? episodes.stream()
                .mapToLong(each -> alerts.nanosAt(each.endedAtMillis().getAsLong()))
                .max()
            : OptionalLong.empty(),
        faults.stream()
            .filter(fault -> fault.isFault() && fault.startNanos() <= pendingNanos)
            .max(
                Comparator.comparing(
                        (InjectedFault fault) ->
                            fault.endNanos().orElse(Long.MAX_VALUE) >= pendingNanos)
                    .thenComparingLong(InjectedFault::startNanos)),
        isSpurious);
  }

  static String severityOf(AlertEpisode episode) {
    return episode.labels().get("severity");
  }

  /** Whether an instance that began to fire at a time is part of this firing. */
  boolean includes(Labels instance, long atNanos) {
    return alert.equals(instance.get("alertname"))
        && severity.equals(instance.get("severity"))
        && firedNanos <= atNanos
        && atNanos <= resolvedNanos.orElse(Long.MAX_VALUE);
  }

  /** For example {@code 41 s after #3}. */
  public String timeToDetect() {
    return delayUntil(firedNanos);
  }

  /** The delay from the fault until a later time, such as that of its page. */
  public String delayUntil(long atNanos) {
    if (isSpurious) {
      return "not tested: no series";
    }
    return after
        .map(
            fault ->
                Math.round((atNanos - fault.startNanos()) / 1e9) + " s after #" + fault.number())
        .orElse("no earlier fault");
  }

  /** The resolution time, or {@code firing}. */
  public String resolved() {
    return resolvedNanos.isPresent() ? DisplayText.shortClock(resolvedNanos.getAsLong()) : "firing";
  }
}

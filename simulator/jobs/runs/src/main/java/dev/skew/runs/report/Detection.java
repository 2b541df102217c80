package dev.skew.runs.report;

import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.runs.result.DisplayText;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The first time that an alert fired at one severity.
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

  /** In order of firing time. */
  static List<Detection> of(
      AlertHistory alerts, List<InjectedFault> faults, Predicate<AlertEpisode> isSpurious) {
    Map<List<String>, List<AlertEpisode>> groups =
        alerts.episodes().stream()
            .filter(episode -> episode.firedAtMillis().isPresent())
            .sorted(Comparator.comparingLong(episode -> episode.firedAtMillis().getAsLong()))
            .collect(
                Collectors.groupingBy(
                    episode -> List.of(episode.alertName(), severityOf(episode)),
                    LinkedHashMap::new,
                    Collectors.toList()));
    return groups.values().stream()
        .map(group -> summarize(group, alerts, faults, isSpurious.test(group.get(0))))
        .toList();
  }

  private static Detection summarize(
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

  private static String severityOf(AlertEpisode episode) {
    return episode.labels().get("severity");
  }

  boolean includes(Labels instance) {
    return alert.equals(instance.get("alertname")) && severity.equals(instance.get("severity"));
  }

  /** For example {@code 41 s after #3}. */
  public String timeToDetect() {
    return delayUntil(firedNanos);
  }

  /** The same for a later time, such as that of its page. */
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

package dev.skew.rehearse.monitor;

import dev.skew.observe.alert.AlertEpisode;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Compares the alerts of a run with the times of its faults. */
public record AlertTiming(Monitoring monitoring) {

  /**
   * Whether an alert was active before the first fault, and still was when that fault started. Its
   * firing then says nothing about the faults, as with an inverted comparison.
   */
  boolean precedesFaults(String alert) {
    return monitoring.cluster().faultStarts().firstNanos().stream()
        .map(monitoring::millisAt)
        .anyMatch(
            faultMillis ->
                firings(alert)
                    .anyMatch(
                        each -> each.activeAtMillis() < faultMillis && faultMillis < endOf(each)));
  }

  /** Whether an alert started to fire before a time, and was still firing then. */
  boolean isFiringAt(String alert, long atNanos) {
    long atMillis = monitoring.millisAt(atNanos);
    return firings(alert)
        .anyMatch(each -> each.firedAtMillis().getAsLong() < atMillis && atMillis < endOf(each));
  }

  /** Whether an alert has not been firing at any time since the latest fault started. */
  public boolean endedBeforeLastFault(String alert) {
    OptionalLong lastNanos = monitoring.cluster().faultStarts().lastNanos();
    return lastNanos.isPresent()
        && firings(alert)
            .allMatch(each -> endOf(each) < monitoring.millisAt(lastNanos.getAsLong()));
  }

  private Stream<AlertEpisode> firings(String alert) {
    return monitoring.episodes().stream()
        .filter(each -> each.alertName().equals(alert) && each.firedAtMillis().isPresent());
  }

  private static long endOf(AlertEpisode episode) {
    return episode.endedAtMillis().orElse(Long.MAX_VALUE);
  }
}

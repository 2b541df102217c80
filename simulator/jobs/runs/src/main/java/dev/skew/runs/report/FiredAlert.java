package dev.skew.runs.report;

import dev.skew.observe.alert.AlertEpisode;
import dev.skew.rehearse.simulation.AlertHistory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * An alert that fired at one severity.
 *
 * @param firings the firings, at least one, in order of time
 */
record FiredAlert(List<Detection> firings) {

  /** The alerts, in order of their first firing. */
  static List<FiredAlert> in(
      AlertHistory alerts, List<InjectedFault> faults, Predicate<AlertEpisode> isSpurious) {
    Map<List<String>, List<AlertEpisode>> groups =
        alerts.episodes().stream()
            .filter(episode -> episode.firedAtMillis().isPresent())
            .sorted(Comparator.comparingLong(episode -> episode.firedAtMillis().getAsLong()))
            .collect(
                Collectors.groupingBy(
                    episode -> List.of(episode.alertName(), Detection.severityOf(episode)),
                    LinkedHashMap::new,
                    Collectors.toList()));
    return groups.values().stream()
        .map(group -> of(group, alerts, faults, isSpurious.test(group.get(0))))
        .toList();
  }

  private static FiredAlert of(
      List<AlertEpisode> episodes,
      AlertHistory alerts,
      List<InjectedFault> faults,
      boolean isSpurious) {
    return new FiredAlert(
        splitAtPauses(episodes).stream()
            .map(each -> Detection.of(each, alerts, faults, isSpurious))
            .toList());
  }

  private static List<List<AlertEpisode>> splitAtPauses(List<AlertEpisode> episodes) {
    List<List<AlertEpisode>> periods = new ArrayList<>();
    long endMillis = Long.MIN_VALUE;
    for (AlertEpisode each : episodes) {
      if (endMillis < each.firedAtMillis().getAsLong()) {
        periods.add(new ArrayList<>());
      }
      periods.get(periods.size() - 1).add(each);
      endMillis = Math.max(endMillis, each.endedAtMillis().orElse(Long.MAX_VALUE));
    }
    return periods;
  }

  Detection first() {
    return firings.get(0);
  }

  boolean firedAgain() {
    return firings.size() > 1;
  }
}

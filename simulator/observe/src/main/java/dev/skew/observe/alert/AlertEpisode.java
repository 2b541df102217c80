package dev.skew.observe.alert;

import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The lifetime of one alert, from activation to end.
 *
 * @param labels its identity, including {@code alertname}
 * @param state its last state; inactive once it has ended
 * @param activeAtMillis when it became active
 * @param firedAtMillis when it fired; empty if it never did
 * @param endedAtMillis when it resolved or stopped pending; empty if it is still active
 * @param value the series' value at the last transition
 * @param annotations the annotations as of the last transition
 */
public record AlertEpisode(
    Labels labels,
    AlertState state,
    long activeAtMillis,
    OptionalLong firedAtMillis,
    OptionalLong endedAtMillis,
    double value,
    Map<String, String> annotations) {

  public String alertName() {
    return labels.get(AlertTransition.ALERT_NAME);
  }

  /** Groups transitions into episodes, ordered by start. */
  public static List<AlertEpisode> of(List<AlertTransition> transitions) {
    List<AlertEpisode> all = new ArrayList<>();
    Map<Labels, Integer> open = new LinkedHashMap<>();
    for (AlertTransition each : transitions) {
      Integer index = open.get(each.labels());
      if (index == null) {
        open.put(each.labels(), all.size());
        all.add(episode(each, OptionalLong.empty()));
      } else {
        all.set(index, episode(each, all.get(index).firedAtMillis()));
      }
      if (each.to() == AlertState.INACTIVE) {
        open.remove(each.labels());
      }
    }
    return all;
  }

  private static AlertEpisode episode(AlertTransition last, OptionalLong firedBefore) {
    OptionalLong fired =
        last.to() == AlertState.FIRING ? OptionalLong.of(last.atMillis()) : firedBefore;
    OptionalLong ended =
        last.to() == AlertState.INACTIVE ? OptionalLong.of(last.atMillis()) : OptionalLong.empty();
    return new AlertEpisode(
        last.labels(),
        last.to(),
        last.activeAtMillis(),
        fired,
        ended,
        last.value(),
        last.annotations());
  }
}

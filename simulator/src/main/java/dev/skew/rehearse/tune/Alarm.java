package dev.skew.rehearse.tune;

import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.AlertTransition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A rule that fires, from its first alert until it has none. However many alerts there are in
 * between, somebody is woken once.
 *
 * @param untilMillis {@link Long#MAX_VALUE} where it outlasts the run
 * @param activeMillis when its condition became true
 */
public record Alarm(long fromMillis, long untilMillis, long activeMillis) {

  /** Joins alarms that overlap or touch. */
  static List<Alarm> merged(List<Alarm> alarms) {
    List<Alarm> merged = new ArrayList<>();
    for (Alarm each :
        alarms.stream().sorted(Comparator.comparingLong(Alarm::fromMillis)).toList()) {
      int last = merged.size() - 1;
      if (last >= 0 && merged.get(last).untilMillis >= each.fromMillis) {
        merged.set(
            last, merged.get(last).until(Math.max(merged.get(last).untilMillis, each.untilMillis)));
      } else {
        merged.add(each);
      }
    }
    return List.copyOf(merged);
  }

  private Alarm until(long millis) {
    return new Alarm(fromMillis, millis, activeMillis);
  }

  boolean isOnAt(long atMillis) {
    return fromMillis <= atMillis && atMillis < untilMillis;
  }

  boolean isLasting() {
    return untilMillis == Long.MAX_VALUE;
  }

  /** The alarms that the transitions of one rule make, in milliseconds from an instant on. */
  static List<Alarm> of(List<AlertTransition> transitions, long startMillis) {
    List<Alarm> alarms = new ArrayList<>();
    int firing = 0;
    for (AlertTransition each : transitions) {
      long at = each.atMillis() - startMillis;
      int last = alarms.size() - 1;
      if (each.to() == AlertState.FIRING && firing++ == 0) {
        alarms.add(new Alarm(at, Long.MAX_VALUE, each.activeAtMillis() - startMillis));
      } else if (each.from() == AlertState.FIRING && --firing == 0) {
        alarms.set(last, alarms.get(last).until(at));
      }
    }
    return merged(alarms);
  }
}

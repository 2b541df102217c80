package dev.skew.history.threshold;

import dev.skew.judge.evidence.Episode;
import dev.skew.observe.time.TimeRange;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** The incidents in which a rule was silent or late, whether or not they are its business. */
final class Lapses {
  private static final long LATE_MILLIS = Duration.ofHours(1).toMillis();

  /** Another version of a rule is of use if it fires this much sooner. */
  static final long SOONER_MILLIS = Duration.ofMinutes(30).toMillis();

  /** A {@code for} is too long if it uses up this share of an incident. */
  private static final double MOST_OF_INCIDENT = 0.75;

  /** A value that took more than this share of the delay to move did not show the incident. */
  private static final double OPENING_SHARE = 0.1;

  private static final long MIN_OPENING_MILLIS = Duration.ofMinutes(15).toMillis();

  private final RuleContext context;
  private final List<Episode> incidents = new ArrayList<>();
  private final Map<Episode, Long> delays = new HashMap<>(); // never iterated

  Lapses(RuleContext context, Peers peers) {
    this.context = context;
    for (Episode each : context.history().evidence().catchable(context.exposure())) {
      OptionalLong first = context.firstAlertMillis(each);
      long delay = first.orElse(0) - each.range().fromMillis();
      if (first.isEmpty()) {
        incidents.add(each);
      } else if ((isLateByValue(delay) || isLateByFor(each, delay))
          && !peers.coverBefore(each, context.rule(), first.getAsLong() - SOONER_MILLIS)) {
        incidents.add(each);
        delays.put(each, delay);
      }
    }
  }

  private boolean isLateByValue(long delayMillis) {
    return delayMillis >= LATE_MILLIS && delayMillis >= openingMillis(delayMillis) + SOONER_MILLIS;
  }

  private boolean isLateByFor(Episode incident, long delayMillis) {
    return delayMillis >= LATE_MILLIS
        && (double) delayMillis >= MOST_OF_INCIDENT * (double) incident.range().millis()
        && 2 * context.rule().forMillis() >= delayMillis;
  }

  /** The time within which a rule could tell of a change at the start of an incident. */
  private long openingMillis(long delayMillis) {
    return context.rule().forMillis()
        + ExpressionTraits.windowMillis(context.rule().expression())
        + Math.max(MIN_OPENING_MILLIS, Math.round(OPENING_SHARE * (double) delayMillis));
  }

  List<Episode> incidents() {
    return List.copyOf(incidents);
  }

  List<Episode> silent() {
    return incidents.stream().filter(each -> !isLate(each)).toList();
  }

  boolean isLate(Episode incident) {
    return delays.containsKey(incident);
  }

  /** The time to the first alert in a late incident. */
  long delayMillis(Episode incident) {
    return delays.getOrDefault(incident, 0L);
  }

  /** Whether a shorter {@code for} would change the result in an incident. */
  boolean mayNeedShorterFor(Episode incident) {
    return !isLate(incident) || isLateByFor(incident, delayMillis(incident));
  }

  /** The part of an incident in which its value must stand out. */
  TimeRange examined(Episode incident) {
    long from = incident.range().fromMillis();
    return isLate(incident)
        ? new TimeRange(from, from + openingMillis(delayMillis(incident)))
        : incident.range();
  }
}

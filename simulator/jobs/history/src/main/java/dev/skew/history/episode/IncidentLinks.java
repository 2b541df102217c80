package dev.skew.history.episode;

import dev.skew.judge.evidence.Episode;
import dev.skew.judge.evidence.ScopeLabels;
import dev.skew.observe.time.TimeRange;
import java.time.Duration;
import java.util.List;

/**
 * Finds the incidents that an episode could be about, from their times alone.
 *
 * @param listed the harmful episodes of the history
 */
record IncidentLinks(List<Episode> listed, ScopeLabels scope) {

  /**
   * An alert that led into an incident can outlast it by this time, or by the incident's length.
   */
  private static final long AFTERMATH_MILLIS = Duration.ofHours(1).toMillis();

  /** The incidents that concern the alert of an episode, and in which it was firing. */
  List<Episode> overlapping(RuleEpisode episode) {
    return listed.stream()
        .filter(each -> each.window().millisWithin(episode.activeTime()) > 0)
        .filter(each -> episode.firingTimes().millisWithin(each.window()) > 0)
        .filter(each -> each.concerns(scope.complete(episode.alert())))
        .toList();
  }

  /** The overlapping incidents that an episode did not merely last through. */
  List<Episode> of(RuleEpisode episode) {
    return overlapping(episode).stream()
        .filter(each -> each.namesAlerts() || firesIn(episode, each) || leadsInto(episode, each))
        .toList();
  }

  private static boolean firesIn(RuleEpisode episode, Episode incident) {
    return episode.firings().stream()
        .anyMatch(each -> !each.wasAlreadyFiring() && incident.covers(each.fromMillis()));
  }

  /** Whether it began earlier, was firing when the incident began, and culminated in it. */
  static boolean leadsInto(RuleEpisode episode, Episode incident) {
    TimeRange range = episode.range();
    boolean isEarlier =
        !episode.firings().get(0).wasAlreadyFiring()
            && range.fromMillis() < incident.window().fromMillis()
            && range.toMillis() > incident.range().fromMillis();
    return isEarlier && (endsWith(range, incident.range()) || peaksIn(episode, incident.window()));
  }

  static boolean endsWith(TimeRange episode, TimeRange incident) {
    return episode.toMillis() <= aftermathOf(incident).toMillis();
  }

  static TimeRange aftermathOf(TimeRange incident) {
    long end = incident.toMillis();
    return new TimeRange(end, end + Math.max(AFTERMATH_MILLIS, incident.millis()));
  }

  private static boolean peaksIn(RuleEpisode episode, TimeRange window) {
    Shape shape = episode.shape();
    double before = shape.within(new TimeRange(episode.onsetMillis(), window.fromMillis())).peak();
    double during = shape.within(window).peak();
    return during > before && during >= episode.peak();
  }
}

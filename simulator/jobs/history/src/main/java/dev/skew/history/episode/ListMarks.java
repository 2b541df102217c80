package dev.skew.history.episode;

import dev.skew.judge.evidence.Episode;
import dev.skew.observe.time.TimeRange;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The marks that a list of incidents makes clear, or suggests. Episodes that keep happening outside
 * incidents are <em>routine</em>, and one of them that falls into an incident may be a coincidence.
 */
final class ListMarks {

  /** A longer episode at an irregular time may be a warning that someone heeded. */
  private static final long BRIEF_MILLIS = Duration.ofHours(1).toMillis();

  /** If routine is less likely than this to begin in an incident, it is hardly a coincidence. */
  private static final double MAX_CHANCE = 0.1;

  private final TimeRange history;
  private final Grouping grouping;
  private final Predicate<RuleEpisode> isAnsweredAsWanted;
  private final IdentityHashMap<RuleEpisode, List<Episode>> incidents =
      new IdentityHashMap<>(); // never iterated
  private final List<EpisodeGroup> routines;
  private final List<RuleEpisode> atUnusualHours;

  ListMarks(
      TimeRange history,
      List<EpisodeGroup> groups,
      Grouping grouping,
      IncidentLinks links,
      Predicate<RuleEpisode> isAnsweredAsWanted) {
    this.history = history;
    this.grouping = grouping;
    this.isAnsweredAsWanted = isAnsweredAsWanted;
    groups.forEach(group -> group.episodes().forEach(each -> incidents.put(each, links.of(each))));
    this.routines = groups.stream().filter(this::isRoutine).toList();
    this.atUnusualHours =
        DailyPattern.atUnusualHours(
            groups.stream().flatMap(each -> each.episodes().stream()).toList());
  }

  private boolean isRoutine(EpisodeGroup group) {
    return group.isRecurring()
        && !isMostlyInIncidents(group)
        && (group.isRegular() || group.medianMillis() <= BRIEF_MILLIS);
  }

  private boolean isMostlyInIncidents(EpisodeGroup group) {
    long inside =
        group.episodes().stream()
            .filter(each -> !incidentsOf(each).isEmpty() || isAnsweredAsWanted.test(each))
            .count();
    return 2 * inside >= group.episodes().size();
  }

  /** The listed incidents that an episode may be about. */
  List<Episode> incidentsOf(RuleEpisode episode) {
    return incidents.getOrDefault(episode, List.of());
  }

  /** Present if the episode clearly belongs to incidents, or probably does. */
  Optional<MarkedEpisode> asWanted(RuleEpisode episode, EpisodeGroup group) {
    List<Episode> linked = incidentsOf(episode);
    List<Episode> clear =
        linked.isEmpty() || (isMostlyInIncidents(group) && !isLikeRoutine(episode))
            ? linked
            : linked.stream().filter(Episode::namesAlerts).toList();
    return clear.isEmpty()
        ? belongingTo(
            linked.stream().filter(each -> isProbable(each, group)).toList(),
            episode,
            MarkedEpisode.Source.GUESS)
        : belongingTo(clear, episode, MarkedEpisode.Source.INCIDENTS);
  }

  /** Whether an incident is scoped to the alert, and neither a schedule nor chance explains it. */
  private boolean isProbable(Episode incident, EpisodeGroup group) {
    double chance =
        (double) group.episodes().size()
            * (double) incident.window().millis()
            / (double) history.millis();
    return !incident.scope().isEmpty() && !group.isRegular() && chance < MAX_CHANCE;
  }

  private Optional<MarkedEpisode> belongingTo(
      List<Episode> own, RuleEpisode episode, MarkedEpisode.Source source) {
    if (own.isEmpty()) {
      return Optional.empty();
    }
    Episode first = own.get(0);
    boolean isEarlier = episode.range().fromMillis() < first.window().fromMillis();
    boolean isWarning =
        isEarlier
            && (first.namesAlerts()
                ? !episode.firings().get(0).wasAlreadyFiring()
                : IncidentLinks.leadsInto(episode, first))
            && !beginsAsRoutine(episode, first);
    return Optional.of(
        new MarkedEpisode(
            episode,
            isWarning ? Mark.EARLY_WARNING : Mark.REAL,
            source,
            own,
            isEarlier && !isWarning));
  }

  /** An episode at another time of day is only like routine that has no one time of day. */
  private boolean isLikeRoutine(RuleEpisode episode) {
    return routines.stream()
        .anyMatch(each -> each.isPlacedLike(episode) && grouping.isAlike(each, episode));
  }

  private boolean beginsAsRoutine(RuleEpisode episode, Episode incident) {
    TimeRange before = new TimeRange(episode.onsetMillis(), incident.window().fromMillis());
    double peak = episode.shape().within(before).peak();
    List<TimeRange> firings = episode.firingTimes().intersect(before).list();
    long millis = firings.get(firings.size() - 1).toMillis() - before.fromMillis();
    return routines.stream()
        .anyMatch(each -> each.isPlacedLike(episode) && grouping.isWithin(each, peak, millis));
  }

  /** Whether an episode is outside incidents, at a usual hour, and no larger than a routine. */
  boolean suggestsNoise(RuleEpisode episode) {
    return incidentsOf(episode).isEmpty()
        && !atUnusualHours.contains(episode)
        && routines.stream()
            .filter(each -> each.label().map(value -> value.matches(episode.series())).orElse(true))
            .anyMatch(each -> grouping.isWithin(each, episode.peak(), episode.durationMillis()));
  }
}

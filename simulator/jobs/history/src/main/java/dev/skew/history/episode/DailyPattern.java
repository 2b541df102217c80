package dev.skew.history.episode;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;

/** Finds the times of day at which episodes keep beginning. */
final class DailyPattern {

  /** Onsets that are further apart in the day are not of one schedule. */
  private static final long MAX_GAP_MILLIS = Duration.ofMinutes(45).toMillis();

  private static final long MAX_SPAN_MILLIS = Duration.ofHours(3).toMillis();
  private static final double MIN_SHARE = 0.7;

  /** A longer time of day in which no episode begins separates the hours of a group. */
  private static final long QUIET_MILLIS = Duration.ofHours(4).toMillis();

  /** So many episodes show in which hours of the day they happen. */
  private static final int ENOUGH_FOR_HOURS = 10;

  private final List<RuleEpisode> all;

  /** The episodes of each schedule, ordered by the time of day. */
  private final List<List<RuleEpisode>> schedules;

  DailyPattern(List<RuleEpisode> all) {
    this.all = all;
    this.schedules =
        clusters(all, MAX_GAP_MILLIS).stream().filter(DailyPattern::isSchedule).toList();
  }

  private static List<List<RuleEpisode>> clusters(List<RuleEpisode> all, long maxGapMillis) {
    List<List<RuleEpisode>> clusters = new ArrayList<>();
    RuleEpisode previous = null;
    for (RuleEpisode each :
        all.stream()
            .sorted(
                Comparator.comparingLong(
                    each -> Math.floorMod(each.onsetMillis(), DailyWindow.DAY_MILLIS)))
            .toList()) {
      if (previous == null || millisBetween(previous, each) > maxGapMillis) {
        clusters.add(new ArrayList<>());
      }
      clusters.get(clusters.size() - 1).add(each);
      previous = each;
    }
    boolean spansMidnight =
        previous != null
            && clusters.size() > 1
            && millisBetween(previous, clusters.get(0).get(0)) <= maxGapMillis;
    if (spansMidnight) {
      List<RuleEpisode> morning = clusters.remove(0);
      clusters.get(clusters.size() - 1).addAll(morning);
    }
    return clusters;
  }

  /** The hours in which some episodes begin; none if they begin around the clock. */
  static List<DailyWindow> hoursOf(List<RuleEpisode> episodes) {
    return clusters(episodes, QUIET_MILLIS).stream()
        .filter(each -> spanMillis(each) + QUIET_MILLIS < DailyWindow.DAY_MILLIS)
        .map(DailyPattern::windowOf)
        .toList();
  }

  /** The few episodes that begin far from the hours to which many others keep. */
  static List<RuleEpisode> atUnusualHours(List<RuleEpisode> episodes) {
    List<RuleEpisode> unusual = new ArrayList<>();
    long usualMillis = 0;
    for (List<RuleEpisode> each : clusters(episodes, QUIET_MILLIS)) {
      if (each.size() < EpisodeGroup.MIN_RECURRING) {
        unusual.addAll(each);
      } else {
        usualMillis += spanMillis(each);
      }
    }
    boolean hasUsualHours =
        episodes.size() - unusual.size() >= ENOUGH_FOR_HOURS
            && 2 * usualMillis <= DailyWindow.DAY_MILLIS;
    return hasUsualHours ? unusual : List.of();
  }

  private static long spanMillis(List<RuleEpisode> cluster) {
    return millisBetween(cluster.get(0), cluster.get(cluster.size() - 1));
  }

  private static DailyWindow windowOf(List<RuleEpisode> cluster) {
    return DailyWindow.around(
        cluster.get(0).onsetMillis(), cluster.get(cluster.size() - 1).onsetMillis());
  }

  private static long millisBetween(RuleEpisode earlierInDay, RuleEpisode laterInDay) {
    return Math.floorMod(
        laterInDay.onsetMillis() - earlierInDay.onsetMillis(), DailyWindow.DAY_MILLIS);
  }

  /** A schedule has an episode on at least half of the days from its first to its last. */
  private static boolean isSchedule(List<RuleEpisode> cluster) {
    RuleEpisode first = cluster.get(0);
    LongSummaryStatistics days =
        cluster.stream()
            .mapToLong(
                each ->
                    Math.round(
                        (double) (each.onsetMillis() - first.onsetMillis())
                            / DailyWindow.DAY_MILLIS))
            .distinct()
            .summaryStatistics();
    return spanMillis(cluster) <= MAX_SPAN_MILLIS
        && days.getCount() >= EpisodeGroup.MIN_RECURRING
        && 2 * days.getCount() > days.getMax() - days.getMin();
  }

  /** Whether most episodes follow one or more daily schedules. */
  boolean isRegular() {
    return schedules.stream().mapToInt(List::size).sum() >= MIN_SHARE * all.size();
  }

  boolean isScheduled(RuleEpisode episode) {
    return schedules.stream().anyMatch(each -> each.contains(episode));
  }

  /** Present if there is exactly one schedule. */
  Optional<DailyWindow> window() {
    return schedules.size() == 1 ? Optional.of(windowOf(schedules.get(0))) : Optional.empty();
  }
}

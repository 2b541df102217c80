package dev.skew.history.episode;

import dev.skew.observe.telemetry.LabelMatcher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Groups the episodes of a rule by a label, then by the time of day, and then by size. It knows no
 * incident, so listing one never changes the groups.
 *
 * @param cut the level of the rule's threshold, from which the size of a peak is measured
 */
record Grouping(LabelPattern labels, double cut) {

  /** Durations differ by this much merely because of the times of scrapes and evaluations. */
  private static final long JITTER_MILLIS = Duration.ofMinutes(2).toMillis();

  /** The least step from the largest episode of a group to one that is not like it. */
  static final double MIN_STEP = 1.25;

  /** The step that is needed if too few episodes show how much they vary. */
  private static final double STEP_AFTER_FEW = 2;

  private static final int FEW = 4;

  private static final long LASTING_MILLIS = Duration.ofHours(4).toMillis();

  /**
   * Random noise also favors some series, so a smaller share is no reason for a further question.
   */
  private static final double DISTINCT_SHARE = 0.7;

  /** The step that separates a minority of small episodes from the rest. */
  private static final double STEP_AFTER_MINORITY = 4;

  /**
   * The step that people are asked about separately, among episodes that are all unusually large.
   */
  private static final double STEP_AMONG_OUTLIERS = 3;

  /** So many of the next larger episodes are usual too, and need no question of their own. */
  private static final int TOO_MANY_FOR_OUTLIERS = 30;

  /** The largest size that would still be like the first of some ascending sizes. */
  private interface Limit {
    double ofFirst(int count, double[] sizes);
  }

  /** Tells apart all that differ, since no one checks what is inferred from these groups. */
  List<EpisodeGroup> fine(List<RuleEpisode> episodes) {
    return byPlace(episodes, group -> true).flatMap(this::bySize).toList();
  }

  /** Makes fewer groups, for a person who sees the largest episode of each. */
  List<EpisodeGroup> coarse(List<RuleEpisode> episodes) {
    Predicate<List<RuleEpisode>> isDistinct =
        own -> own.size() >= DISTINCT_SHARE * episodes.size() || new DailyPattern(own).isRegular();
    return byPlace(episodes, isDistinct)
        .flatMap(Grouping::byUsualHours)
        .flatMap(this::usualAndOutliers)
        .toList();
  }

  private static Stream<EpisodeGroup> byUsualHours(EpisodeGroup group) {
    List<RuleEpisode> unusual = DailyPattern.atUnusualHours(group.episodes());
    List<RuleEpisode> usual =
        group.episodes().stream().filter(each -> !unusual.contains(each)).toList();
    return unusual.isEmpty() ? Stream.of(group) : Stream.of(group.with(usual), group.with(unusual));
  }

  /** Takes the test of whether the episodes of a label value get a group of their own. */
  private Stream<EpisodeGroup> byPlace(
      List<RuleEpisode> episodes, Predicate<List<RuleEpisode>> isDistinct) {
    return byLabel(episodes, isDistinct).stream()
        .flatMap(Grouping::byTimeOfDay)
        .flatMap(Grouping::byLastingSeries);
  }

  /** A few lasting warnings on different series each have their own story. */
  private static Stream<EpisodeGroup> byLastingSeries(EpisodeGroup group) {
    boolean areFewAndLasting =
        group.label().isEmpty()
            && !group.isRegular()
            && group.episodes().size() <= FEW
            && group.medianMillis() >= LASTING_MILLIS;
    if (!areFewAndLasting) {
      return Stream.of(group);
    }
    return group.episodes().stream()
        .collect(Collectors.groupingBy(RuleEpisode::series, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(group::with);
  }

  private List<EpisodeGroup> byLabel(
      List<RuleEpisode> all, Predicate<List<RuleEpisode>> isDistinct) {
    List<EpisodeGroup> groups = new ArrayList<>();
    List<RuleEpisode> rest = new ArrayList<>(all);
    while (!rest.isEmpty()) {
      Optional<LabelMatcher> label =
          labels
              .dominant(rest, all.size())
              .filter(
                  value ->
                      isDistinct.test(
                          rest.stream().filter(each -> value.matches(each.series())).toList()));
      Predicate<RuleEpisode> belongs =
          each -> label.map(value -> value.matches(each.series())).orElse(true);
      groups.add(
          new EpisodeGroup(rest.stream().filter(belongs).toList(), label, Optional.empty(), false));
      rest.removeIf(belongs);
    }
    return groups;
  }

  private static Stream<EpisodeGroup> byTimeOfDay(EpisodeGroup group) {
    DailyPattern pattern = new DailyPattern(group.episodes());
    if (!pattern.isRegular()) {
      return Stream.of(group);
    }
    List<RuleEpisode> scheduled = group.episodes().stream().filter(pattern::isScheduled).toList();
    List<RuleEpisode> others =
        group.episodes().stream().filter(each -> !pattern.isScheduled(each)).toList();
    return Stream.of(
            new EpisodeGroup(scheduled, group.label(), pattern.window(), true), group.with(others))
        .filter(each -> !each.episodes().isEmpty());
  }

  private Stream<EpisodeGroup> bySize(EpisodeGroup group) {
    return split(group, Grouping::limitOfFirst)
        .map(halves -> halves.stream().flatMap(this::bySize))
        .orElseGet(() -> Stream.of(group));
  }

  private Stream<EpisodeGroup> usualAndOutliers(EpisodeGroup all) {
    List<RuleEpisode> outliers = new ArrayList<>();
    EpisodeGroup usual = all;
    for (var halves = split(usual, Grouping::limitOfFirst);
        halves.isPresent();
        halves = split(usual, Grouping::limitOfFirst)) {
      usual = halves.get().get(0);
      outliers.addAll(halves.get().get(1).episodes());
    }
    List<EpisodeGroup> larger =
        outliers.isEmpty() ? List.of() : byLargeSteps(all.with(outliers)).toList();
    if (larger.isEmpty() || larger.get(0).episodes().size() < TOO_MANY_FOR_OUTLIERS) {
      return Stream.concat(Stream.of(usual), larger.stream());
    }
    List<RuleEpisode> common = new ArrayList<>(usual.episodes());
    common.addAll(larger.get(0).episodes());
    return Stream.concat(Stream.of(all.with(common)), larger.stream().skip(1));
  }

  private Stream<EpisodeGroup> byLargeSteps(EpisodeGroup group) {
    return split(group, this::areaOf, (count, sizes) -> STEP_AMONG_OUTLIERS * sizes[count - 1])
        .map(halves -> halves.stream().flatMap(this::byLargeSteps))
        .orElseGet(() -> Stream.of(group));
  }

  /**
   * How far and for how long it passed the threshold; only the latter if its values are unknown.
   */
  double areaOf(RuleEpisode episode) {
    double area = episode.shape().areaAbove(cut);
    return Double.isFinite(area) ? area : (double) episode.durationMillis();
  }

  private Optional<List<EpisodeGroup>> split(EpisodeGroup group, Limit limit) {
    return split(group, each -> (double) (each.durationMillis() + JITTER_MILLIS), limit)
        .or(() -> split(group, each -> each.peak() - cut, limit));
  }

  /** The smaller and the larger episodes, if there is a clear step between them. */
  private static Optional<List<EpisodeGroup>> split(
      EpisodeGroup group, ToDoubleFunction<RuleEpisode> size, Limit limit) {
    List<RuleEpisode> sorted =
        group.episodes().stream().sorted(Comparator.comparingDouble(size)).toList();
    double[] sizes = sorted.stream().mapToDouble(size).toArray();
    return IntStream.range(1, sizes.length)
        .filter(i -> Double.isFinite(sizes[i]) && sizes[i] > limit.ofFirst(i, sizes))
        .mapToObj(
            i ->
                List.of(
                    group.with(sorted.subList(0, i)), group.with(sorted.subList(i, sizes.length))))
        .findFirst();
  }

  private static double limitOfFirst(int count, double[] sizes) {
    double largest = sizes[count - 1];
    if (2 * count < sizes.length) {
      return count < 2 ? Double.POSITIVE_INFINITY : STEP_AFTER_MINORITY * largest;
    }
    if (count < FEW) {
      return STEP_AFTER_FEW * largest;
    }
    double spread = largest - sizes[count / 2];
    return Math.max(MIN_STEP * largest, largest + Math.min(largest, 2 * spread));
  }

  /** Whether a peak and a duration are no larger than those of a group, within its usual step. */
  boolean isWithin(EpisodeGroup group, double peak, long millis) {
    return peak - cut <= MIN_STEP * (group.peaks().getMax() - cut)
        && (double) millis <= MIN_STEP * (double) (group.durations().getMax() + JITTER_MILLIS);
  }

  /** Whether an episode is neither larger than those of a group, nor much smaller. */
  boolean isAlike(EpisodeGroup group, RuleEpisode episode) {
    return isWithin(group, episode.peak(), episode.durationMillis())
        && STEP_AFTER_FEW * (episode.peak() - cut) >= group.peaks().getMin() - cut
        && STEP_AFTER_FEW * (double) episode.durationMillis()
            >= (double) group.durations().getMin();
  }
}

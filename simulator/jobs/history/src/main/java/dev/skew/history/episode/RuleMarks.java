package dev.skew.history.episode;

import dev.skew.history.backtest.RuleResult;
import dev.skew.judge.evidence.AlertMarks;
import dev.skew.judge.evidence.Episode;
import dev.skew.judge.evidence.Episodes;
import dev.skew.judge.evidence.RuleEpisodes;
import dev.skew.judge.evidence.ScopeLabels;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The marked episodes of one rule, and the incidents that are its own. */
public final class RuleMarks {

  private final RuleResult result;
  private final ScopeLabels scope;
  private final Episodes listed;
  private final List<MarkedEpisode> episodes;
  private final Grouping grouping;
  private final SeriesKeys keys;
  private final Map<Labels, AlertMarks> bySeries = new HashMap<>(); // never iterated

  RuleMarks(
      RuleResult result,
      ScopeLabels scope,
      Episodes listed,
      List<MarkedEpisode> episodes,
      Grouping grouping) {
    this.result = result;
    this.scope = scope;
    this.listed = listed;
    this.episodes = episodes;
    this.grouping = grouping;
    this.keys = new SeriesKeys(result.rule());
    episodes.stream()
        .collect(
            Collectors.groupingBy(
                each -> each.episode().series(), TreeMap::new, Collectors.toList()))
        .forEach((series, own) -> bySeries.put(series, alertMarks(own)));
  }

  private static AlertMarks alertMarks(List<MarkedEpisode> own) {
    return new AlertMarks(
        own.stream()
            .filter(each -> each.mark().isWanted() && !each.beganAsUsual())
            .map(each -> new AlertMarks.Justified(each.episode().range(), each.incidents()))
            .toList(),
        new TimeRanges(
            own.stream()
                .filter(each -> each.mark() == Mark.UNDECIDED)
                .map(each -> each.episode().range())
                .toList()));
  }

  /** Ordered by their start. */
  public List<MarkedEpisode> episodes() {
    return episodes;
  }

  public List<MarkedEpisode> with(Mark mark) {
    return episodes.stream().filter(each -> each.mark() == mark).toList();
  }

  /** The real episodes and the early warnings. */
  public List<MarkedEpisode> wanted() {
    return episodes.stream().filter(each -> each.mark().isWanted()).toList();
  }

  public LabelPattern labels() {
    return grouping.labels();
  }

  /** Episodes that may belong to an incident are kept apart from the others. */
  List<EpisodeGroup> groupsOf(Mark mark) {
    return Stream.of(true, false)
        .map(
            isOutside ->
                with(mark).stream().filter(each -> each.incidents().isEmpty() == isOutside))
        .flatMap(part -> grouping.coarse(part.map(MarkedEpisode::episode).toList()).stream())
        .toList();
  }

  /** The incidents that the undecided episodes of a group may belong to. */
  List<Episode> incidentsOf(EpisodeGroup group) {
    return with(Mark.UNDECIDED).stream()
        .filter(each -> !each.incidents().isEmpty() && group.episodes().contains(each.episode()))
        .flatMap(each -> each.incidents().stream())
        .distinct()
        .toList();
  }

  /** The episodes that are not known to be noise, and are larger than all of a group. */
  List<RuleEpisode> largerThan(EpisodeGroup group) {
    double largest = group.episodes().stream().mapToDouble(grouping::areaOf).max().orElseThrow();
    return episodes.stream()
        .filter(MarkedEpisode::isProtected)
        .map(MarkedEpisode::episode)
        .filter(each -> grouping.areaOf(each) > largest)
        .toList();
  }

  RuleEpisode largestOf(EpisodeGroup group) {
    return Collections.max(group.episodes(), Comparator.comparingDouble(grouping::areaOf));
  }

  /** The undecided episodes that are part of a pattern, or else those that are not. */
  public List<MarkedEpisode> undecided(boolean isRecurring) {
    Set<RuleEpisode> selected =
        groupsOf(Mark.UNDECIDED).stream()
            .filter(each -> (each.isRecurring() && incidentsOf(each).isEmpty()) == isRecurring)
            .flatMap(each -> each.episodes().stream())
            .collect(Collectors.toSet());
    return episodes.stream().filter(each -> selected.contains(each.episode())).toList();
  }

  /** What most of the episodes with a mark have in common, if that is a label or a time of day. */
  public Optional<String> patternOf(Mark mark) {
    int all = with(mark).size();
    return groupsOf(mark).stream()
        .filter(each -> each.isRecurring() && 2 * each.episodes().size() > all)
        .map(each -> GroupText.placeAndTime(each, result))
        .filter(each -> !each.isEmpty())
        .findFirst();
  }

  /** The incidents that its episodes belong to, and those whose scope names it. */
  public List<Episode> incidents() {
    Set<Episode> linked =
        wanted().stream().flatMap(each -> each.incidents().stream()).collect(Collectors.toSet());
    return listed.harmful().stream()
        .filter(each -> linked.contains(each) || (each.namesAlerts() && mayConcern(each)))
        .toList();
  }

  /** A silent rule has no series to compare, so only the labels that it fixes can rule it out. */
  private boolean mayConcern(Episode incident) {
    Labels known = scope.complete(Labels.EMPTY);
    return LabelMatcher.allow(incident.scope(), known);
  }

  /** What to score a version of the rule by, if it should also catch some other incidents. */
  public RuleEpisodes scoredWith(List<Episode> others) {
    Stream<Episode> maintenance =
        listed.list().stream().filter(each -> each.kind() == Episode.Kind.UNDECIDED);
    return new RuleEpisodes(
        Episodes.of(
            Stream.of(incidents().stream(), others.stream(), maintenance)
                .flatMap(each -> each)
                .toList()),
        scope,
        alert -> bySeries.getOrDefault(keys.of(alert), AlertMarks.NONE));
  }

  /** When another version of the rule fires on the series of each episode. */
  public Function<MarkedEpisode, TimeRanges> firingTimesOf(RuleResult version) {
    Map<Labels, List<TimeRange>> ranges =
        version.firings().stream()
            .collect(
                Collectors.groupingBy(
                    each -> keys.of(each.labels()),
                    TreeMap::new,
                    Collectors.mapping(Firing::range, Collectors.toList())));
    Map<Labels, TimeRanges> known = new HashMap<>(); // never iterated
    return each ->
        known.computeIfAbsent(each.episode().series(), series -> timesOf(series, ranges));
  }

  /** A correction of a rule can change which labels its alerts have. */
  private static TimeRanges timesOf(Labels series, Map<Labels, List<TimeRange>> ranges) {
    List<TimeRange> exact = ranges.get(series);
    return new TimeRanges(
        exact != null
            ? exact
            : ranges.entrySet().stream()
                .filter(each -> SeriesKeys.agree(series, each.getKey()))
                .flatMap(each -> each.getValue().stream())
                .toList());
  }

  /** The episodes other than noise that another version of the rule gives up. */
  public List<MarkedEpisode> lostBy(RuleResult version) {
    Function<MarkedEpisode, TimeRanges> firing = firingTimesOf(version);
    return episodes.stream()
        .filter(each -> each.isProtected() && !each.isKeptBy(firing.apply(each)))
        .toList();
  }
}

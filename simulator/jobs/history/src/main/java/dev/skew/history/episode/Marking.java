package dev.skew.history.episode;

import dev.skew.history.backtest.Backtest;
import dev.skew.history.backtest.History;
import dev.skew.history.backtest.RuleResult;
import dev.skew.judge.evidence.Episode;
import dev.skew.judge.evidence.Episodes;
import dev.skew.judge.evidence.ScopeLabels;
import dev.skew.judge.rule.RuleLimit;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Marks the episodes of rules. An answer about one episode counts first, then a listed incident
 * that belongs to it, then an answer about episodes like it, and last the guess that routine is
 * noise. In a listed incident, only an answer about that one episode makes it noise.
 */
public final class Marking {

  private final Backtest backtest;
  private final List<Answer> answers;
  private final boolean isListComplete;

  /** The listed incidents, and the episodes that answers call real at other times. */
  private final Episodes incidents;

  /**
   * Prepares to mark the results of a backtest.
   *
   * @param isListComplete whether the list speaks for a rule even if it has no incident of that
   *     rule
   */
  public Marking(Backtest backtest, List<Answer> answers, boolean isListComplete) {
    this.backtest = backtest;
    this.answers = answers;
    Episodes listed = backtest.history().incidents();
    this.isListComplete = isListComplete && !listed.harmful().isEmpty();
    Stream<Episode> answered =
        AnsweredIncidents.in(answers).stream()
            .filter(each -> isAboutSomeRule(each) && !isListed(each, listed));
    this.incidents = Episodes.of(Stream.concat(listed.list().stream(), answered).toList());
  }

  /** One file of answers can serve several sets of rules. */
  private boolean isAboutSomeRule(Episode answered) {
    LabelMatcher name = answered.scope().get(0);
    return backtest.results().stream().anyMatch(each -> name.matches(each.rule().name()))
        && backtest.history().range().includes(answered.range().fromMillis());
  }

  private boolean isListed(Episode answered, Episodes listed) {
    Map<String, String> labels = new TreeMap<>();
    answered.scope().forEach(each -> labels.put(each.name(), each.value()));
    List<Labels> alerts =
        backtest.results().stream()
            .filter(each -> answered.scope().get(0).matches(each.rule().name()))
            .map(each -> backtest.scopeOf(each.rule()).complete(Labels.of(labels)))
            .toList();
    return listed.harmful().stream()
        .filter(each -> each.window().millisWithin(answered.range()) > 0)
        .anyMatch(each -> alerts.stream().anyMatch(each::concerns));
  }

  /** All incidents, of which each rule has some. */
  public Episodes incidents() {
    return incidents;
  }

  /** Marks the firings that the backtest found, unless the rule could not be tested. */
  public RuleMarks of(RuleResult result) {
    return of(
        result,
        (result.rule().isHeartbeat() || result.tested().isEmpty()) ? List.of() : result.firings(),
        RuleLimit.in(result.rule().expression()));
  }

  /** Marks the firings of the {@code ALERTS} series, whose values are unknown. */
  public RuleMarks ofRecorded(RuleResult result, List<Firing> firings) {
    return of(result, firings, Optional.empty());
  }

  private RuleMarks of(RuleResult result, List<Firing> firings, Optional<RuleLimit> limit) {
    Rule.Alerting rule = result.rule();
    ScopeLabels scope = backtest.scopeOf(rule);
    SeriesKeys keys = new SeriesKeys(rule);
    ShapeReader shapes = new ShapeReader(backtest, result, firings);
    limit.ifPresent(each -> shapes.read(each.measured(), each.sign()));
    List<RuleEpisode> episodes =
        RuleEpisode.in(firings, keys, shapes).stream()
            .filter(each -> !isInMaintenance(each, scope))
            .toList();

    Set<Labels> watched =
        new TreeSet<>(limit.isPresent() ? shapes.seriesRead() : seriesSelectedBy(rule, keys));
    Grouping grouping =
        new Grouping(
            new LabelPattern(watched), limit.map(each -> each.sign() * each.value()).orElse(0.0));
    List<EpisodeGroup> groups = grouping.fine(episodes);
    List<MarkedEpisode> marked =
        new RuleMarking(rule, limit.map(RuleLimit::sign).orElse(1), scope, groups, grouping)
            .marks();
    IncidentLinks links = new IncidentLinks(backtest.history().incidents().harmful(), scope);
    return new RuleMarks(
        result,
        scope,
        incidents,
        StandingAlerts.corrected(marked, backtest.history(), links),
        grouping);
  }

  private boolean isInMaintenance(RuleEpisode episode, ScopeLabels scope) {
    return incidents.list().stream()
        .filter(
            each ->
                each.kind() == Episode.Kind.UNDECIDED
                    && each.concerns(scope.complete(episode.alert())))
        .anyMatch(
            each -> each.covers(episode.onsetMillis()) && each.covers(episode.range().toMillis()));
  }

  /** A test for a state returns only the series that are in that state, so its input is read. */
  private Set<Labels> seriesSelectedBy(Rule.Alerting rule, SeriesKeys keys) {
    History history = backtest.history();
    return ExpressionTraits.selectors(rule.expression())
        .limit(1)
        .flatMap(each -> history.select(each).stream())
        .map(each -> keys.of(each.labels()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The marking of one rule. */
  private final class RuleMarking {
    private final List<Answer> own;
    private final int sign;
    private final List<EpisodeGroup> groups;
    private final IncidentLinks links;
    private final ListMarks list;
    private final boolean doesListSpeak;

    RuleMarking(
        Rule.Alerting rule,
        int sign,
        ScopeLabels scope,
        List<EpisodeGroup> groups,
        Grouping grouping) {
      // If answers contradict each other, the one that keeps the alert counts.
      this.own =
          answers.stream()
              .filter(each -> each.alert().equals(rule.name()))
              .sorted(Comparator.comparing(Answer::mark))
              .toList();
      this.sign = sign;
      this.groups = groups;
      this.links = new IncidentLinks(incidents.harmful(), scope);
      List<Episode> listed = backtest.history().incidents().harmful();
      this.list =
          new ListMarks(
              backtest.history().range(),
              groups,
              grouping,
              new IncidentLinks(listed, scope),
              this::isAnsweredAsWanted);
      this.doesListSpeak =
          isListComplete
              || listed.stream()
                  .anyMatch(
                      each -> each.namesAlerts() && each.concerns(scope.complete(Labels.EMPTY)))
              || groups.stream()
                  .anyMatch(
                      group ->
                          group.episodes().stream()
                              .anyMatch(each -> list.asWanted(each, group).isPresent()));
    }

    private boolean isAnsweredAsWanted(RuleEpisode episode) {
      return answered(episode, true).filter(each -> each.mark().isWanted()).isPresent();
    }

    List<MarkedEpisode> marks() {
      return groups.stream()
          .flatMap(group -> group.episodes().stream().map(each -> mark(each, group)))
          .sorted(Comparator.comparingLong(each -> each.episode().range().fromMillis()))
          .toList();
    }

    private MarkedEpisode mark(RuleEpisode episode, EpisodeGroup group) {
      List<Episode> listed = list.incidentsOf(episode);
      return answered(episode, /* isAboutOne= */ true)
          .or(() -> list.asWanted(episode, group))
          .or(
              () ->
                  answered(episode, /* isAboutOne= */ false)
                      .filter(each -> each.mark() != Mark.NOISE || listed.isEmpty()))
          .orElseGet(
              () ->
                  doesListSpeak && list.suggestsNoise(episode)
                      ? MarkedEpisode.of(episode, Mark.NOISE, MarkedEpisode.Source.GUESS)
                      : new MarkedEpisode(
                          episode,
                          Mark.UNDECIDED,
                          MarkedEpisode.Source.NONE,
                          listed,
                          /* beganAsUsual= */ false));
    }

    private Optional<MarkedEpisode> answered(RuleEpisode episode, boolean isAboutOne) {
      return own.stream()
          .filter(each -> each.during().isPresent() == isAboutOne && each.isAbout(episode, sign))
          .findFirst()
          .map(
              each ->
                  new MarkedEpisode(
                      episode,
                      each.mark(),
                      MarkedEpisode.Source.ANSWER,
                      incidentsOf(episode, each),
                      /* beganAsUsual= */ false));
    }

    /** A lasting warning overlaps many incidents, so it gets only those that it led into. */
    private List<Episode> incidentsOf(RuleEpisode episode, Answer answer) {
      if (answer.during().isEmpty() || answer.mark() == Mark.NOISE) {
        return List.of();
      }
      return answer.mark() == Mark.REAL
          ? links.overlapping(episode)
          : links.overlapping(episode).stream()
              .filter(each -> IncidentLinks.leadsInto(episode, each))
              .toList();
    }
  }
}

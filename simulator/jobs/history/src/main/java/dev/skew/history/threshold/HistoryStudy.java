package dev.skew.history.threshold;

import dev.skew.history.backtest.History;
import dev.skew.history.backtest.RoutedBacktest;
import dev.skew.history.episode.Mark;
import dev.skew.history.episode.MarkedEpisode;
import dev.skew.history.episode.Question;
import dev.skew.history.overlay.Overlay;
import dev.skew.judge.evidence.Episode;
import dev.skew.judge.score.Tally;
import dev.skew.judge.verdict.Verdict;
import dev.skew.observe.alert.Rule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * What a history says about a set of rules.
 *
 * @param routed scores each rule by its own episodes
 * @param incidents the incidents that are listed or that an answer calls real, if they could be
 *     caught
 * @param rules the rules, in the order of the alerts
 * @param fired all rules together
 * @param notified the tally of only the alerts that reached a receiver, when they did
 * @param paged all rules together, counting only pages
 */
public record HistoryStudy(
    RoutedBacktest routed,
    SearchPolicy policy,
    Periods periods,
    List<Episode> incidents,
    List<RuleHistory> rules,
    List<Overlay> overlays,
    Tally fired,
    Tally notified,
    Tally paged) {

  public History history() {
    return routed.backtest().history();
  }

  /** The questions of all rules, in the order in which to ask them. */
  public List<Question> questions() {
    return rules.stream()
        .flatMap(each -> each.questions().stream())
        .sorted(Question.MOST_DECISIVE_FIRST)
        .toList();
  }

  /** The entries of pager exports that lie in the history. */
  public List<Episode> pagerEntries() {
    return history().incidents().list().stream()
        .filter(
            each ->
                each.kind() == Episode.Kind.PAGED
                    && history().range().includes(each.range().fromMillis()))
        .toList();
  }

  public int undecidedEpisodes() {
    return rules.stream().mapToInt(each -> each.marks().with(Mark.UNDECIDED).size()).sum();
  }

  /** The episodes other than noise that another version of a rule would give up. */
  public List<MarkedEpisode> lostBy(RuleHistory rule, Rule.Alerting version) {
    boolean hasNothingToLose =
        rule.result().tested().isEmpty()
            || rule.marks().episodes().stream().noneMatch(MarkedEpisode::isProtected);
    return hasNothingToLose
        ? List.of()
        : rule.marks().lostBy(routed.backtest().evaluate(rule.result().rule(), version));
  }

  public boolean hasTestedRule() {
    return rules.stream()
        .anyMatch(each -> each.isTested() && each.verdict().kind() != Verdict.Kind.NOT_TESTED);
  }

  /**
   * The probable incidents, in order of time. Of those that overlap, the first stands for the
   * others.
   */
  public List<ProbableIncident> probableIncidents() {
    List<ProbableIncident> distinct = new ArrayList<>();
    for (ProbableIncident each :
        rules.stream()
            .flatMap(rule -> ProbableIncident.of(rule).stream())
            .sorted(Comparator.comparingLong(found -> found.range().fromMillis()))
            .toList()) {
      if (distinct.stream().noneMatch(other -> other.range().millisWithin(each.range()) > 0)) {
        distinct.add(each);
      }
    }
    return distinct;
  }
}

package dev.skew.history.threshold;

import dev.skew.history.backtest.RuleResult;
import dev.skew.history.episode.Mark;
import dev.skew.history.episode.Question;
import dev.skew.history.episode.RuleMarks;
import dev.skew.history.overlay.RuleResponse;
import dev.skew.judge.score.Tally;
import dev.skew.judge.setting.Proposal;
import dev.skew.judge.verdict.Verdict;
import dev.skew.observe.alert.Rule;
import java.util.List;
import java.util.Optional;

/**
 * What the history says about one rule.
 *
 * @param questions about its undecided episodes, and the guesses that an edit would rest on
 * @param verdict the verdict from the history alone
 * @param recorded what really fired, if the history has the alert's {@code ALERTS} series
 * @param response the response to faults that were laid over the recorded traffic
 * @param search empty if the rule has no data or cannot be varied
 */
public record RuleHistory(
    RuleResult result,
    RuleMarks marks,
    List<Question> questions,
    Verdict verdict,
    Tally whole,
    Optional<Tally> recorded,
    Optional<RuleResponse> response,
    Optional<SearchResult> search) {

  /**
   * The result of trying other settings.
   *
   * @param usualValue the median of what the rule compares with its threshold; NaN without one
   * @param options the rule as it is, and then settings that show the trade-off
   * @param proposals the best first; a later one is for when the first would collide with another
   *     tier
   * @param illustrations the illustrations of the rule as it is, and then of each proposal
   */
  public record SearchResult(
      double usualValue,
      List<RuleOption> options,
      List<Proposal<Tally>> proposals,
      List<String> notes,
      Optional<AdditionalRule> additional,
      List<Illustration> illustrations) {
    static SearchResult withoutAdvice(double usualValue) {
      return new SearchResult(
          usualValue, List.of(), List.of(), List.of(), Optional.empty(), List.of());
    }
  }

  /** The charts that mark a version of the rule, and the moments that decide its setting. */
  public record Illustration(
      Rule.Alerting rule, List<ThresholdChart> charts, List<Moment> moments) {}

  public boolean isTested() {
    return !result.tested().isEmpty() || response.isPresent();
  }

  /** Whether its threshold was put to the test, which a dead or failing rule does not allow. */
  public boolean isExercised() {
    return search.isPresent() || response.isPresent();
  }

  public boolean isTestedWithoutAssumption() {
    return isExercised() && response.filter(RuleResponse::isAssumed).isEmpty();
  }

  public List<RuleOption> options() {
    return search.map(SearchResult::options).orElse(List.of());
  }

  public List<Proposal<Tally>> proposals() {
    return search.map(SearchResult::proposals).orElse(List.of());
  }

  public Optional<AdditionalRule> additional() {
    return search.flatMap(SearchResult::additional);
  }

  public Optional<Proposal<Tally>> proposalOf(Rule.Alerting version) {
    return proposals().stream()
        .filter(each -> RuleOption.haveSameSetting(each.rule(), version))
        .findFirst();
  }

  /** Whether the rule is noisy, and stays as it is until the team confirms a guess. */
  public boolean awaitsAnswer() {
    return verdict.kind() == Verdict.Kind.NOISY
        && proposals().isEmpty()
        && !marks.presumedNoise().isEmpty();
  }

  /** What to do about a defect for which there is no proposal. */
  public Optional<String> remedy() {
    if (!proposals().isEmpty()) {
      return Optional.empty();
    }
    if (verdict.kind() == Verdict.Kind.MISSED) {
      return response.map(
          each ->
              each.reason()
                  + "; lower the threshold or its guard, or add a rule that needs no minimum of traffic, such as a ratio or a probe");
    }
    if (verdict.kind() != Verdict.Kind.NOISY || search.isEmpty()) {
      return Optional.empty();
    }
    if (awaitsAnswer()) {
      return Optional.of(
          "it stays as it is, because its noise is only a guess; confirm that with --review, or with --accept-guesses");
    }
    if (!marks.with(Mark.UNDECIDED).isEmpty()) {
      return Optional.of(
          "no edit ends its noise and keeps its undecided episodes; review them, or choose from the table of settings");
    }
    return Optional.of(
        marks.wanted().isEmpty()
            ? "no real episode shows that a quieter setting would still fire; choose one from the table of settings, or state a page budget"
            : "no edit ends its noise and keeps its real episodes; the table of settings shows what the budget would cost");
  }

  /** Marks only the proposal that was taken, which other tiers or the simulation can prevent. */
  public List<ThresholdChart> charts(Optional<Proposal<Tally>> taken) {
    return illustrationOf(taken.map(Proposal::rule).orElse(result.rule()))
        .map(Illustration::charts)
        .orElse(List.of());
  }

  /** The moments of a proposal; for any other version, those of the rule as it is. */
  public List<Moment> momentsOf(Rule.Alerting version) {
    return illustrationOf(version).map(Illustration::moments).orElse(List.of());
  }

  private Optional<Illustration> illustrationOf(Rule.Alerting version) {
    List<Illustration> all = search.map(SearchResult::illustrations).orElse(List.of());
    return all.stream()
        .filter(each -> RuleOption.haveSameSetting(each.rule(), version))
        .findFirst()
        .or(() -> all.stream().findFirst());
  }

  public List<String> notes() {
    return search.map(SearchResult::notes).orElse(List.of());
  }
}

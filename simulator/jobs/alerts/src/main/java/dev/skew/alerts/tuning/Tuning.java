package dev.skew.alerts.tuning;

import dev.skew.history.threshold.HistoryStudy;
import dev.skew.history.threshold.RuleHistory;
import dev.skew.history.threshold.RuleOption;
import dev.skew.judge.score.Tally;
import dev.skew.judge.setting.Bound;
import dev.skew.judge.setting.Proposal;
import dev.skew.judge.statistics.Interval;
import dev.skew.judge.verdict.Judge;
import dev.skew.judge.verdict.Verdict;
import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.coverage.MapChange;
import dev.skew.map.plan.TuningPlan;
import dev.skew.map.response.AlertFacts;
import dev.skew.map.response.SilenceDiagnosis;
import dev.skew.map.setting.Addition;
import dev.skew.map.setting.SettingSweep;
import dev.skew.map.setting.TeamRule;
import dev.skew.map.trial.NamedFault;
import dev.skew.map.trial.Note;
import dev.skew.map.trial.Score;
import dev.skew.map.trial.Seeds;
import dev.skew.map.trial.TuningTrial;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.pager.Undelivered;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of evaluating alert rules over many runs.
 *
 * @param scenario its name
 * @param runs the number of runs
 * @param abortedRuns the runs that an invariant violation ended early
 * @param virtualMillis their total duration
 * @param overall all rules together; any of them may detect a fault
 * @param fastestRules the rule that detects each fault first
 * @param rules the rules, in file order
 * @param groups the independent groups of rules; one, unless the rules select several namespaces
 * @param notified the notifications to all receivers
 * @param receivers the notifications by receiver name
 * @param against another version of the file, on the same runs
 * @param detectionErrors the detection errors, in the order of the runs
 * @param paged the notifications that page
 * @param baseline the routine events that were run
 * @param notes about the result as a whole
 * @param assumptions the assumptions of the scenarios
 * @param runtimes sentences on the runtimes and queues that the verdicts assume
 * @param map present if the runs were on a team's own system
 * @param oldMap the map for the earlier rules or system
 */
public record Tuning(
    String scenario,
    Seeds seeds,
    int runs,
    int abortedRuns,
    long virtualMillis,
    Score overall,
    Map<NamedFault, String> fastestRules,
    List<RuleTuning> rules,
    List<GroupResult> groups,
    Score notified,
    Map<String, Score> receivers,
    Optional<Comparison> against,
    List<DetectionError> detectionErrors,
    Score paged,
    List<Routine> baseline,
    List<Note> notes,
    List<String> assumptions,
    List<String> runtimes,
    Optional<CoverageMap> map,
    Optional<CoverageMap> oldMap,
    Optional<HistoryStudy> history) {
  /** Whether it stopped before its last run, or before the last one of an earlier system. */
  public boolean isPartial() {
    return Stream.concat(map.stream(), oldMap.stream()).anyMatch(CoverageMap::isPartial);
  }

  /** How the map differs from that of the earlier rules or system; empty without those. */
  public Optional<List<MapChange>> mapChanges() {
    return oldMap.flatMap(old -> map.map(now -> MapChange.between(old, now)));
  }

  /** The same result, compared with the map of an earlier system. */
  public Tuning comparedWith(CoverageMap old) {
    return new Tuning(
        scenario,
        seeds,
        runs,
        abortedRuns,
        virtualMillis,
        overall,
        fastestRules,
        rules,
        groups,
        notified,
        receivers,
        against,
        detectionErrors,
        paged,
        baseline,
        notes,
        assumptions,
        runtimes,
        map,
        Optional.of(old),
        history);
  }

  /** A routine event of a scenario, its weekly rate, and the number of runs that contained it. */
  public record Routine(String scenario, String event, double perWeek, int runs) {}

  /**
   * The notifications of one rule.
   *
   * @param notified the notifications to any receiver
   * @param paged the notifications that page
   * @param problems why an alert that detected a fault reached no receiver
   * @param duplicated the earlier rules whose alerts have the same labels, and are sent as one with
   *     its own
   */
  public record Delivery(
      Score notified, Score paged, List<Undelivered> problems, List<String> duplicated) {}

  /** Some rules together: their firings, their notifications, and those that page. */
  public record Scores(Score fired, Score notified, Score paged) {}

  /**
   * The result for an independent group of rules, over the faults that are relevant to it.
   *
   * @param name the name, such as a namespace; empty for the rules that select none
   * @param rules its own, and those that belong to every group
   * @param confirmed the scores without the rules whose bindings are assumed
   * @param additions built-in rules for faults that it usually misses
   * @param old the scores of the same group in the older rules
   */
  public record GroupResult(
      String name,
      List<RuleTuning> rules,
      Scores scores,
      Scores confirmed,
      List<Addition> additions,
      Optional<Scores> old) {}

  /** The groups that a rule counts in, its own first; only the empty name if it selects none. */
  public List<String> groupsOf(RuleTuning rule) {
    String own = rule.facts().group();
    Stream<String> all =
        groups.stream()
            .filter(
                group ->
                    !own.isEmpty()
                        && group.rules.stream().map(RuleTuning::name).anyMatch(rule.name()::equals))
            .map(GroupResult::name);
    return Stream.concat(Stream.of(own), all).distinct().toList();
  }

  /** The name of the rule that detects a fault first. */
  public static Optional<String> fastest(NamedFault fault, List<RuleTuning> rules) {
    return rules.stream()
        .filter(rule -> rule.score().detectedCount(fault) > 0)
        .min(Comparator.comparingDouble(rule -> rule.score().undetectedSeconds(fault)))
        .map(RuleTuning::name);
  }

  public List<Addition> additions() {
    return groups.stream().flatMap(each -> each.additions.stream()).toList();
  }

  /** Faults that the rules miss more often than not, even with the recommended settings. */
  static List<NamedFault> undetected(Score overall, List<RuleTuning> rules) {
    return overall.detections().entrySet().stream()
        .filter(each -> 2 * each.getValue().detectedCount() < each.getValue().total())
        .map(Map.Entry::getKey)
        .filter(fault -> rules.stream().noneMatch(rule -> isDetectedWithAdvice(rule, fault)))
        .toList();
  }

  private static boolean isDetectedWithAdvice(RuleTuning rule, NamedFault fault) {
    return rule.advice().filter(advice -> advice.after().usuallyDetects(fault)).isPresent();
  }

  /**
   * The result for one rule.
   *
   * @param name unique in the file
   * @param score the score of the firings that its verdict lets count
   * @param silence why it never fired; empty if it did
   * @param sweep the scores of its settings
   * @param advice empty if no setting is better on both halves of the seeds
   * @param bounds the benign events that came nearest to its current threshold and {@code for}
   * @param notes why it was left unchanged, and caveats
   * @param whyNotLoosened the note that says why no setting stops its false positives
   * @param gaps descriptions of its selectors that match nothing in any run
   */
  public record RuleTuning(
      String name,
      Rule.Alerting rule,
      AlertFacts facts,
      Verdict verdict,
      Score score,
      Optional<SilenceDiagnosis> silence,
      SettingSweep sweep,
      Optional<Proposal<Score>> advice,
      List<Bound> bounds,
      List<String> notes,
      Optional<String> whyNotLoosened,
      Delivery delivery,
      List<String> gaps,
      Optional<RuleHistory> history)
      implements TeamRule {

    /** A copy without the advice and the verdict that further runs could change. */
    RuleTuning unfinished() {
      Verdict known = facts.proof().isPresent() ? verdict : Judge.unfinished(verdict);
      SettingSweep none = SettingSweep.of(sweep.tried().subList(0, 1), Optional.empty());
      return new RuleTuning(
          name,
          rule,
          facts,
          known,
          score,
          Optional.empty(),
          none,
          Optional.empty(),
          List.of(),
          List.of(),
          Optional.empty(),
          delivery,
          List.of(),
          history);
    }

    /** Present if its advice comes from the history. */
    public Optional<Proposal<Tally>> proposal() {
      return advice.flatMap(chosen -> history.flatMap(each -> each.proposalOf(chosen.rule())));
    }

    public boolean recommends(RuleOption option) {
      return advice.filter(each -> option.isSettingOf(each.rule())).isPresent();
    }

    public boolean isTestedOnHistory() {
      return history.filter(RuleHistory::isTested).isPresent();
    }

    /** Whether it was evaluated on a binding that nobody has confirmed. */
    public boolean isAssumed() {
      return !facts.assumed().isEmpty();
    }

    /** Whether it fires by design. It then counts neither as a detection nor as noise. */
    public boolean isHeartbeat() {
      return rule.isHeartbeat();
    }
  }

  /**
   * A missed fault or a false positive.
   *
   * @param trial the run that reproduces it
   * @param fromMillis its start, from the start of the run
   * @param untilMillis its end, or that of the run
   * @param alarms the rules that fired falsely
   */
  public record DetectionError(
      TuningTrial trial, long fromMillis, long untilMillis, List<String> alarms) {

    public long seed() {
      return trial.seed();
    }

    /** The missed fault; empty for a false positive. */
    public Optional<NamedFault> fault() {
      return trial.fault();
    }

    /** The routine event of the run, if any. */
    public Optional<String> event() {
      return trial.event().map(TuningTrial.Event::label);
    }

    /**
     * The monitoring profile that a user needs to reproduce it with the rules as written; empty if
     * none is needed.
     */
    public Optional<String> profile(TuningPlan plan, Tuning tuning) {
      return plan.adoption()
          .profileText(
              tuning.rules().stream()
                  .filter(each -> involves(each, plan))
                  .map(RuleTuning::rule)
                  .findFirst());
    }

    private boolean involves(RuleTuning alert, TuningPlan plan) {
      return alarms.contains(alert.name())
          || fault().filter(fault -> plan.isAimedAt(alert.rule(), fault)).isPresent();
    }

    public String description() {
      return fault().map(each -> "missed " + each.label()).orElse("false positive");
    }
  }

  /**
   * A comparison with an older rule file.
   *
   * @param old all rules of the older file together
   * @param undetectedSeconds the paired increase in undetected time per fault; omits faults with
   *     only one run
   * @param rules the older alerts
   */
  public record Comparison(
      Score old, Map<NamedFault, Interval> undetectedSeconds, List<OldRule> rules) {}

  /** An alert of the older rules, with its display name. */
  public record OldRule(String name, Rule.Alerting rule, AlertFacts facts, Verdict verdict) {}
}

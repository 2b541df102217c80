package dev.skew.map.trial;

import dev.skew.judge.verdict.Credit;
import dev.skew.map.trial.Score.AlarmSource;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.Gap;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.rehearse.tune.rule.Candidates;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One rule's view of the outcomes of a tuning.
 *
 * @param setIndex the index of its rule set in each outcome
 * @param index its index among the alerts of that set
 * @param untested why it was left out of the simulated runs, if it was
 */
public record RuleRuns(
    Candidates candidates,
    int setIndex,
    int index,
    Optional<String> untested,
    List<TrialOutcome> outcomes,
    Credit credit) {

  /** The index of the rules under test in {@link TrialOutcome#results}. */
  public static final int TUNED = 0;

  public static final int BUILT_IN = 1;

  /** The index of the corrected versions of the rules under test. */
  public static final int REPAIRED = 2;

  /** The index of the rules to compare with, if there are any. */
  public static final int OLD = 3;

  private static final long STARTUP_MILLIS = 5 * 60_000;

  public static List<RuleRuns> of(RuleEvaluator rules, int setIndex, List<TrialOutcome> outcomes) {
    return IntStream.range(0, rules.candidates().size())
        .mapToObj(
            i ->
                new RuleRuns(
                    rules.candidates().get(i),
                    setIndex,
                    i,
                    rules.untested().get(i),
                    outcomes,
                    Credit.FULL))
        .toList();
  }

  /** The rules under test, their corrected versions, and those that they are compared with. */
  public static List<RuleRuns> ofUser(List<RuleEvaluator> evaluators, List<TrialOutcome> outcomes) {
    return IntStream.range(0, evaluators.size())
        .filter(setIndex -> setIndex != BUILT_IN)
        .mapToObj(setIndex -> of(evaluators.get(setIndex), setIndex, outcomes))
        .flatMap(List::stream)
        .toList();
  }

  /** The rules as written, without heartbeats. */
  public static List<AlarmSource> alarmSources(List<RuleRuns> rules) {
    return rules.stream()
        .filter(each -> !each.rule().isHeartbeat())
        .map(each -> each.alarmSource(each.candidates.current()))
        .toList();
  }

  public RuleRuns with(Credit other) {
    return new RuleRuns(candidates, setIndex, index, untested, outcomes, other);
  }

  public Rule.Alerting rule() {
    return candidates.rule();
  }

  public Observation in(TrialOutcome outcome) {
    return outcome.results().get(setIndex).rules().get(index);
  }

  public boolean isEvaluated() {
    return outcomes.stream().anyMatch(each -> in(each).isEvaluated());
  }

  public boolean isSimulated() {
    return outcomes.stream().anyMatch(each -> each.fault().isPresent() && in(each).isEvaluated());
  }

  private Stream<RuleCoverage> coverages() {
    return outcomes.stream()
        .filter(each -> each.trial().isPresent())
        .map(each -> in(each).coverage());
  }

  /** The coverage in the run that has most of the rule's metrics, which diagnoses gaps best. */
  public RuleCoverage coverage() {
    ToLongFunction<RuleCoverage> unknown =
        each -> each.gaps().stream().filter(gap -> gap.cause() == Gap.Cause.UNKNOWN_METRIC).count();
    return coverages()
        .min(Comparator.comparingLong(unknown))
        .orElse(new RuleCoverage(false, false, List.of()));
  }

  /** The selectors that match nothing in any simulated run. */
  public List<Gap> gaps() {
    List<Gap> gaps = new ArrayList<>(coverage().gaps());
    coverages()
        .map(run -> run.gaps().stream().map(Gap::expression).toList())
        .forEach(missing -> gaps.removeIf(gap -> !missing.contains(gap.expression())));
    return gaps;
  }

  /** When a setting fires during the known incidents of history. */
  public List<Firing> incidentAlarms(Candidates.Setting setting) {
    Rule.Alerting changed = candidates.variant(setting).rule();
    return outcomes.stream()
        .map(each -> in(each).incidents())
        .filter(each -> !each.isEmpty())
        .flatMap(each -> alarms(each.get(setting.expression()), changed).stream())
        .toList();
  }

  /** The runs that select settings, or those that validate them. Both include history. */
  public RuleRuns half(boolean isHeldOut) {
    List<TrialOutcome> half = new ArrayList<>(outcomes);
    half.removeIf(each -> each.trial().filter(trial -> trial.isHeldOut() != isHeldOut).isPresent());
    return on(half);
  }

  public RuleRuns on(List<TrialOutcome> others) {
    return new RuleRuns(candidates, setIndex, index, untested, others, credit);
  }

  public RuleRuns withoutHistory() {
    return on(outcomes.stream().filter(each -> each.trial().isPresent()).toList());
  }

  public Score score() {
    return score(candidates.current());
  }

  public Score score(Candidates.Setting setting) {
    return Score.of(outcomes, List.of(alarmSource(setting)));
  }

  /**
   * Whether a condition is an artifact of the simulated cluster's start, as with a low uptime or
   * the first election. Counting it once per run would suggest hundreds of firings a week.
   */
  private boolean isStartup(TrialOutcome outcome, long activeMillis, long untilMillis) {
    TuningTrial trial = outcome.trial().orElse(null);
    if (trial == null
        || untilMillis > outcome.durationMillis()
        || trial.scenario().timeline().stream()
            .anyMatch(each -> activeMillis >= each.window().from().toMillis())) {
      return false;
    }
    long started =
        trial.scenario().monitoring().longestScrapeInterval().multipliedBy(2).toMillis()
            + candidates.group().intervalMillis();
    return activeMillis <= started
        && untilMillis
            <= started
                + Math.max(STARTUP_MILLIS, candidates.windowMillis())
                + rule().keepFiringForMillis();
  }

  /** The alarms of the rule as written, without those of the cluster's start. */
  public List<Firing> alarms(TrialOutcome outcome) {
    boolean isVoid = credit == Credit.NONE && outcome.trial().isPresent();
    return isVoid ? List.of() : afterStartup(outcome, in(outcome).alarms());
  }

  private List<Firing> alarms(List<ConditionPeriod> episodes, Rule.Alerting variant) {
    return ConditionPeriod.alarms(episodes, variant, candidates.group().intervalMillis());
  }

  private List<Firing> afterStartup(TrialOutcome outcome, List<Firing> alarms) {
    return alarms.stream()
        .filter(each -> !isStartup(outcome, each.activeMillis(), each.untilMillis()))
        .toList();
  }

  public List<ConditionPeriod> episodes(TrialOutcome outcome, int expression) {
    return in(outcome).episodes(expression).stream()
        .filter(each -> !isStartup(outcome, each.fromMillis(), each.untilMillis()))
        .toList();
  }

  private AlarmSource alarmSource(Candidates.Setting setting) {
    Rule.Alerting changed = candidates.variant(setting).rule();
    boolean isCurrent = setting.equals(candidates.current());
    return new AlarmSource() {
      @Override
      public List<Firing> in(TrialOutcome outcome) {
        return isCurrent ? alarms(outcome) : afterStartup(outcome, includingStartup(outcome));
      }

      @Override
      public List<Firing> causedIn(TrialOutcome outcome, @Nullable TrialOutcome idle) {
        return isCurrent && credit != Credit.FULL
            ? List.of()
            : AlarmSource.super.causedIn(outcome, idle);
      }

      @Override
      public List<Firing> includingStartup(TrialOutcome outcome) {
        Observation seen = RuleRuns.this.in(outcome);
        return isCurrent ? seen.alarms() : alarms(seen.episodes(setting.expression()), changed);
      }

      @Override
      public long observedMillis(TrialOutcome outcome) {
        return RuleRuns.this.in(outcome).observedMillis();
      }
    };
  }
}

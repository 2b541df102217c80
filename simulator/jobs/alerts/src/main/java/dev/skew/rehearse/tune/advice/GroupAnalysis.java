package dev.skew.rehearse.tune.advice;

import dev.skew.observe.alert.Rule;
import dev.skew.rehearse.tune.advice.Tuning.GroupResult;
import dev.skew.rehearse.tune.advice.Tuning.RuleTuning;
import dev.skew.rehearse.tune.advice.Tuning.Scores;
import dev.skew.rehearse.tune.trial.NamedFault;
import dev.skew.rehearse.tune.trial.RuleRuns;
import dev.skew.rehearse.tune.trial.TrialOutcome;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Scores each independent group of alerts on its own, so that one team's page does not cover
 * another team's fault.
 *
 * @param old the rules to compare with
 * @param results one per alert of {@code rules}
 */
record GroupAnalysis(
    JudgedRules rules,
    Optional<JudgedRules> old,
    List<RuleTuning> results,
    List<TrialOutcome> outcomes,
    Optional<TuningPlan> plan,
    BiFunction<List<NamedFault>, List<RuleTuning>, List<Tuning.Addition>> advisor) {

  List<GroupResult> groups() {
    List<String> names =
        rules.runs().stream()
            .filter(RuleRuns::isSimulated)
            .map(each -> rules.facts().get(each.index()).group())
            .distinct()
            .sorted()
            .toList();
    List<String> named = names.stream().filter(each -> !each.isEmpty()).toList();
    if (named.size() <= 1) {
      return List.of(group(named.isEmpty() ? "" : named.get(0), outcomes, true));
    }
    return names.stream().map(name -> group(name, relevantTo(name), false)).toList();
  }

  /** The runs without a fault, and those of the faults that the group's own rules call for. */
  private List<TrialOutcome> relevantTo(String group) {
    List<Rule.Alerting> alerts =
        Stream.concat(Stream.of(rules), old.stream())
            .flatMap(
                set ->
                    set.runs().stream()
                        .filter(each -> set.facts().get(each.index()).group().equals(group)))
            .map(RuleRuns::rule)
            .toList();
    Optional<Set<String>> faults = plan.map(each -> each.relevantTo(alerts));
    return outcomes.stream()
        .filter(
            run ->
                run.fault()
                    .flatMap(fault -> faults.map(each -> each.contains(fault.label())))
                    .orElse(true))
        .toList();
  }

  private GroupResult group(String name, List<TrialOutcome> runs, boolean isOnlyGroup) {
    IntPredicate belongs = i -> isOnlyGroup || rules.belongsTo(i, name);
    List<RuleTuning> members =
        IntStream.range(0, results.size()).filter(belongs).mapToObj(results::get).toList();
    Scores scores = rules.scores(runs, belongs);
    Scores confirmed =
        members.stream().noneMatch(RuleTuning::isAssumed)
            ? scores
            : rules.scores(runs, i -> belongs.test(i) && !results.get(i).isAssumed());
    List<RuleTuning> own =
        members.stream().filter(each -> isOnlyGroup || each.facts().group().equals(name)).toList();
    return new GroupResult(
        name,
        members,
        scores,
        confirmed,
        advisor.apply(Tuning.undetected(scores.fired(), members), own),
        old.map(each -> each.scores(runs, i -> isOnlyGroup || each.belongsTo(i, name))));
  }
}

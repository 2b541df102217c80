package dev.skew.alerts.advice;

import dev.skew.alerts.advice.Tuning.Addition;
import dev.skew.alerts.advice.Tuning.GroupResult;
import dev.skew.alerts.advice.Tuning.RuleTuning;
import dev.skew.alerts.advice.Tuning.Scores;
import dev.skew.alerts.trial.NamedFault;
import dev.skew.alerts.trial.RuleRuns;
import dev.skew.alerts.trial.TrialOutcome;
import dev.skew.observe.alert.Rule;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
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
    BiFunction<List<NamedFault>, List<RuleTuning>, List<Addition>> advisor) {

  /**
   * One of several groups.
   *
   * @param example one of its own alerts
   */
  private record Group(String name, AdoptedAlert example, Adoption adoption) {
    /** Whether an alert is its own, or selects it among others. */
    boolean isSelectedBy(Rule.Alerting rule) {
      AdoptedAlert alert = adoption.of(rule);
      return alert.group().isEmpty() ? name.isEmpty() : alert.watchesGroupOf(example);
    }
  }

  List<GroupResult> groups() {
    Map<String, AdoptedAlert> examples = rules.examples();
    List<String> named = examples.keySet().stream().filter(each -> !each.isEmpty()).toList();
    if (named.size() <= 1) {
      return List.of(result(named.isEmpty() ? "" : named.get(0), outcomes, Optional.empty()));
    }
    Map<Group, GroupResult> all = new LinkedHashMap<>();
    examples.forEach(
        (name, example) -> {
          Group group = new Group(name, example, rules.adoption());
          all.put(group, result(name, relevantTo(group), Optional.of(group)));
        });
    List.copyOf(all.keySet()).forEach(group -> all.put(group, withoutShared(group, all)));
    return List.copyOf(all.values());
  }

  /** The runs without a fault, and those of the faults that the group's rules call for. */
  private List<TrialOutcome> relevantTo(Group group) {
    List<Rule.Alerting> alerts =
        Stream.concat(Stream.of(rules), old.stream())
            .flatMap(set -> set.runs().stream().map(RuleRuns::rule))
            .filter(group::isSelectedBy)
            .toList();
    Set<String> faults = plan.orElseThrow().relevantTo(alerts);
    return outcomes.stream()
        .filter(run -> run.fault().map(fault -> faults.contains(fault.label())).orElse(true))
        .toList();
  }

  /**
   * @param group empty if there is only one
   */
  private GroupResult result(String name, List<TrialOutcome> runs, Optional<Group> group) {
    Function<JudgedRules, IntPredicate> belongsIn =
        set -> i -> group.map(each -> set.countsIn(i, each.example)).orElse(true);
    IntPredicate belongs = belongsIn.apply(rules);
    List<RuleTuning> members =
        IntStream.range(0, results.size()).filter(belongs).mapToObj(results::get).toList();
    Scores scores = rules.scores(runs, belongs);
    Scores confirmed =
        members.stream().noneMatch(RuleTuning::isAssumed)
            ? scores
            : rules.scores(runs, i -> belongs.test(i) && !results.get(i).isAssumed());
    List<RuleTuning> team =
        members.stream()
            .filter(rule -> group.map(each -> each.isSelectedBy(rule.rule())).orElse(true))
            .toList();
    List<RuleTuning> own =
        team.stream().filter(each -> group.isEmpty() || each.facts().group().equals(name)).toList();
    List<NamedFault> open =
        BuiltInRuleAdvisor.needingRule(Tuning.undetected(scores.fired(), members), team, plan);
    List<Addition> additions =
        advisor.apply(open, own).stream()
            .filter(
                added ->
                    team.stream()
                        .filter(each -> !own.contains(each))
                        .noneMatch(shared -> BuiltInRuleAdvisor.duplicates(added.rule(), shared)))
            .toList();
    return new GroupResult(
        name,
        members,
        scores,
        confirmed,
        additions,
        old.map(each -> each.scores(runs, belongsIn.apply(each))));
  }

  /** A rule that another group adds for this one too would otherwise fire twice. */
  private static GroupResult withoutShared(Group group, Map<Group, GroupResult> all) {
    GroupResult own = Objects.requireNonNull(all.get(group));
    Set<String> shared =
        all.values().stream()
            .filter(other -> !other.name().equals(own.name()))
            .flatMap(other -> other.additions().stream().map(Addition::rule))
            .filter(
                rule ->
                    group.example.isGroupSelectedBy(
                        ExpressionTraits.selectors(rule.expression())
                            .flatMap(each -> each.matchers().stream())
                            .toList()))
            .map(Rule::name)
            .collect(Collectors.toSet());
    return new GroupResult(
        own.name(),
        own.rules(),
        own.scores(),
        own.confirmed(),
        own.additions().stream().filter(each -> !shared.contains(each.rule().name())).toList(),
        own.old());
  }
}

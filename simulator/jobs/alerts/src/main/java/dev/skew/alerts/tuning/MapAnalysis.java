package dev.skew.alerts.tuning;

import dev.skew.map.coverage.Completion;
import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.FaultRun;
import dev.skew.map.coverage.SymptomRule;
import dev.skew.map.drawing.MapDrawing;
import dev.skew.map.plan.SystemPlanner;
import dev.skew.map.plan.TuningPlan;
import dev.skew.map.setting.Addition;
import dev.skew.map.trial.NamedFault;
import dev.skew.map.trial.RuleRuns;
import dev.skew.map.trial.Score;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The coverage maps of a tuning on a team's own system, and the rules to suggest for their gaps.
 *
 * @param completion if runs are missing, no rule is suggested, since none is known to be quiet
 */
record MapAnalysis(
    TuningPlan plan,
    SystemPlanner planner,
    List<SymptomRule> symptoms,
    List<TrialOutcome> outcomes,
    Completion completion) {

  /** The rules that could close a gap, labeled so that the team's routing pages for them. */
  static List<SymptomRule> symptomRules(SystemPlanner planner, Adoption adoption, RuleSet team) {
    List<Rule.Alerting> paging = team.alerts().stream().filter(planner.rules()::mayPage).toList();
    Labels usual = Labels.of(pagingLabels(paging));
    // Without the team's routing, its severities are all that is known.
    Labels labels =
        planner.rules().hasDefaultRouting()
            ? usual
            : PagingPolicy.labelsToPage(team.routing(), usual);
    return SymptomRule.of(planner.system(), adoption, team, labels.toMap());
  }

  /** The severity of the first paging alert, and the other labels that all paging alerts share. */
  private static Map<String, String> pagingLabels(List<Rule.Alerting> paging) {
    if (paging.isEmpty()) {
      return Map.of("severity", "critical");
    }
    List<Labels> all = paging.stream().map(SelectorCoverage::staticLabels).toList();
    Map<String, String> labels = new TreeMap<>();
    for (Map.Entry<String, String> label : all.get(0).toMap().entrySet()) {
      boolean isShared =
          all.stream().allMatch(each -> each.get(label.getKey()).equals(label.getValue()));
      if (isShared || PagingPolicy.isSeverityLabel(label.getKey())) {
        labels.put(label.getKey(), label.getValue());
      }
    }
    labels.remove(AlertTransition.ALERT_NAME);
    return labels;
  }

  /** The map of one version of the rules. */
  CoverageMap of(JudgedRules rules) {
    return new MapDrawing(plan, planner, symptoms, outcomes, completion)
        .of(rules.ruleSet(), rules.runs(), rules.simulated(), rules::isRefutedByHistory);
  }

  /** Where a rule fires only under an alternative, that rerun stands for the fault. */
  private RuleRuns withTellingRuns(RuleRuns rule) {
    Predicate<TrialOutcome> holds =
        outcome -> new FaultRun(outcome).holds(rule.setIndex(), rule.index());
    List<TrialOutcome> telling = new ArrayList<>(outcomes);
    for (TrialOutcome outcome : outcomes) {
      Optional<TrialOutcome.Rerun> rerun =
          outcome.reruns().stream()
              .filter(each -> each.outcomes().stream().allMatch(holds))
              .findFirst();
      if (rerun.isPresent() && !holds.test(outcome)) {
        telling.removeIf(each -> each.fault().equals(outcome.fault()));
        telling.addAll(rerun.get().outcomes());
      }
    }
    return rule.on(telling);
  }

  /**
   * The rules on the team's own metrics that would page for the gaps.
   *
   * @param runs the runs of the symptom rules, in the same order
   */
  List<Addition> additions(CoverageMap map, List<RuleRuns> runs, RuleSet team) {
    List<Addition> all = new ArrayList<>();
    for (SymptomRule each : map.catchers()) {
      Score score = withTellingRuns(runs.get(symptoms.indexOf(each))).score();
      Set<String> caught =
          map.where(Failure::mayBeGap).stream()
              .filter(gap -> gap.catchers().contains(each))
              .map(Failure::name)
              .collect(Collectors.toSet());
      if (each.missingMetric().isEmpty() && !caught.isEmpty()) {
        List<NamedFault> faults =
            score.detections().keySet().stream().filter(it -> caught.contains(it.label())).toList();
        String file = team.groups().get(team.groups().size() - 1).file();
        all.add(new Addition("symptoms", each.rule(), List.of(), score, faults, file));
      }
    }
    return all;
  }
}

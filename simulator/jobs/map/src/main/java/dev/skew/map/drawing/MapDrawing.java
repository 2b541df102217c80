package dev.skew.map.drawing;

import dev.skew.judge.verdict.Verdict;
import dev.skew.map.coverage.Completion;
import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.FailureReader;
import dev.skew.map.coverage.FaultAccounting;
import dev.skew.map.coverage.FaultRun;
import dev.skew.map.coverage.MappedRules;
import dev.skew.map.coverage.SymptomRule;
import dev.skew.map.plan.SystemPlanner;
import dev.skew.map.plan.TeamRules;
import dev.skew.map.plan.TuningPlan;
import dev.skew.map.response.Judgment;
import dev.skew.map.setting.Addition;
import dev.skew.map.trial.NamedFault;
import dev.skew.map.trial.RuleRuns;
import dev.skew.map.trial.Score;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.adopt.RuledOutAlerts;
import dev.skew.rehearse.scenario.DraftFacts;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Draws the coverage map of a team's own system from the runs of its plan, and suggests rules for
 * its gaps.
 *
 * @param symptoms the rules that could close a gap
 * @param completion if runs are missing, no rule is suggested, since none is known to be quiet
 */
public record MapDrawing(
    TuningPlan plan,
    SystemPlanner planner,
    List<SymptomRule> symptoms,
    List<TrialOutcome> outcomes,
    Completion completion) {

  /**
   * The map of one version of the rules. The lists and the predicate take the index of an alert.
   *
   * @param judgments the judgments from the simulation alone, since no other source has the faults
   *     of the map
   * @param isRefuted whether other evidence puts the simulated pages of an alert in doubt
   */
  public CoverageMap of(
      RuleSet ruleSet, List<RuleRuns> runs, List<Judgment> judgments, IntPredicate isRefuted) {
    List<String> names = ruleSet.names();
    List<String> untested = new ArrayList<>();
    Set<String> assumed = new TreeSet<>();
    RuledOutAlerts ruledOut = new RuledOutAlerts(plan.adoption());
    for (int i = 0; i < names.size(); i++) {
      Judgment simulated = judgments.get(i);
      if (isUntestedPage(runs.get(i), simulated.verdict(), ruledOut)) {
        untested.add(names.get(i));
      }
      if (!simulated.facts().assumed().isEmpty() || isRefuted.test(i)) {
        assumed.add(names.get(i));
      }
    }
    List<ApplicableFault> faults = plan.mapFaults();
    FailureReader reader =
        new FailureReader(
            planner.components(),
            outcomes,
            MappedRules.of(runs.get(0).setIndex(), ruleSet, plan.adoption(), assumed),
            completion.isPartial() ? List.of() : symptoms);
    return new CoverageMap(
        planner.system().name(),
        planner.components(),
        new FaultAccounting(faults, planner.representatives(), reader, completion)
            .results(plan::whyUncounted),
        planner.faults().all().size() - faults.size(),
        untested,
        reader.healthy(),
        pagingOf(planner.rules(), ruleSet),
        plan.shortcuts().isPresent() ? CoverageMap.Method.QUICK : CoverageMap.Method.EXHAUSTIVE,
        completion.isPartial());
  }

  private static CoverageMap.Paging pagingOf(TeamRules rules, RuleSet version) {
    if (!rules.hasDefaultRouting()) {
      return CoverageMap.Paging.OWN_ROUTING;
    }
    return rules.presumesPagesOf(version)
        ? CoverageMap.Paging.PRESUMPTION
        : CoverageMap.Paging.SEVERITY;
  }

  /** Whether an alert that was not tested, or only in part, might page for an apparent gap. */
  private boolean isUntestedPage(RuleRuns alert, Verdict verdict, RuledOutAlerts ruledOut) {
    AdoptedAlert adopted = plan.adoption().of(alert.rule());
    boolean isIncomplete =
        !Collections.disjoint(adopted.metrics(), DraftFacts.of(planner.system()).incomplete());
    boolean isPartlyTested = alert.isSimulated() && (!alert.gaps().isEmpty() || isIncomplete);
    return (verdict.kind() == Verdict.Kind.NOT_TESTED || isPartlyTested)
        && planner.rules().mayPage(alert.rule())
        && planner.rules().mayReachPager(alert.rule())
        && !alert.rule().isHeartbeat()
        && (isIncomplete || !ruledOut.contains(adopted));
  }

  /** The rules that could close a gap, labeled so that the team's routing pages for them. */
  public static List<SymptomRule> symptomRules(
      SystemPlanner planner, Adoption adoption, RuleSet team) {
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
    List<Labels> all = paging.stream().map(Rule::staticLabels).toList();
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

  /**
   * The rules on the team's own metrics that would page for the gaps.
   *
   * @param runs the runs of the symptom rules, in the same order
   */
  public List<Addition> additions(CoverageMap map, List<RuleRuns> runs, RuleSet team) {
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
}

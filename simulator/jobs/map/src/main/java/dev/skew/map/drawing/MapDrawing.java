package dev.skew.map.drawing;

import dev.skew.judge.verdict.Verdict;
import dev.skew.map.coverage.Completion;
import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.coverage.FailureReader;
import dev.skew.map.coverage.FaultAccounting;
import dev.skew.map.coverage.MappedRules;
import dev.skew.map.coverage.SymptomRule;
import dev.skew.map.plan.SystemPlanner;
import dev.skew.map.plan.TeamRules;
import dev.skew.map.plan.TuningPlan;
import dev.skew.map.response.Judgment;
import dev.skew.map.trial.RuleRuns;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.adopt.RuledOutAlerts;
import dev.skew.rehearse.scenario.DraftFacts;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/**
 * Draws the coverage map of a team's own system from the runs of its plan.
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
            MappedRules.of(runs.get(0).setIndex(), ruleSet, assumed),
            completion.isPartial() ? List.of() : symptoms);
    return new CoverageMap(
        planner.system().name(),
        planner.components(),
        new FaultAccounting(faults, planner.representatives(), reader, completion).results(),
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
}

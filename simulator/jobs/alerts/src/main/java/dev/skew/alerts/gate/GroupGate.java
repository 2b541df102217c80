package dev.skew.alerts.gate;

import dev.skew.alerts.tuning.Tuning.GroupResult;
import dev.skew.alerts.tuning.Tuning.RuleTuning;
import dev.skew.alerts.tuning.Tuning.Scores;
import dev.skew.alerts.tuning.UntestedRules;
import dev.skew.judge.gate.Gate;
import dev.skew.judge.gate.Requirement;
import dev.skew.judge.gate.Requirement.RequirementResult;
import dev.skew.judge.gate.Requirement.Status;
import dev.skew.judge.score.Detection;
import dev.skew.judge.statistics.Interval;
import dev.skew.judge.statistics.ScoreText;
import dev.skew.map.gate.MapGate;
import dev.skew.map.plan.UntestedRule;
import dev.skew.map.trial.NamedFault;
import dev.skew.map.trial.Score;
import dev.skew.rehearse.tune.PlannedFault;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks requirements on the simulated runs of one independent group of rules. */
record GroupGate(
    Gate gate, GroupResult group, List<UntestedRule> untested, Optional<MapGate> onMap) {

  /** Whether any fault ran against a rule that counts. */
  boolean isTested() {
    return !group.scores().fired().detections().isEmpty()
        && UntestedRules.evaluated(group.rules(), untested).stream().anyMatch(this::counts);
  }

  private boolean counts(RuleTuning rule) {
    return gate.allowsAssumed() || !rule.isAssumed();
  }

  List<RequirementResult> evaluate(Requirement requirement) {
    if (!isTested()) {
      return List.of(requirement.notTested("no rule could be tested"));
    }
    Scores scores = gate.allowsAssumed() ? group.scores() : group.confirmed();
    Score score = requirement.countsOnlyPages() ? scores.paged() : scores.notified();
    if (!requirement.isPerFault()) {
      return List.of(overall(requirement, score));
    }
    return score.detections().entrySet().stream()
        .filter(each -> applies(each.getKey(), each.getValue()))
        .map(each -> forFault(requirement, each.getKey(), each.getValue()))
        .toList();
  }

  /** If nobody is ever notified, the rate of false alerts is unknown, not zero. */
  private static RequirementResult overall(Requirement requirement, Score score) {
    if (requirement.measure() == Requirement.Measure.PRECISION) {
      return requirement.result(
          "", score.precision().value(), ScoreText.percentage(score.precision()));
    }
    Interval rate = score.falseAlarmsPerWeek();
    return score.isSilent() || !Double.isFinite(rate.high())
        ? requirement.notTested("no data (no alert fired or was delivered)")
        : requirement.result("", rate.value(), ScoreText.rate(rate) + " per week");
  }

  private boolean applies(NamedFault fault, Detection detection) {
    return onMap
        .map(each -> each.judges(fault.label()))
        .orElseGet(() -> detection.detectedCount() > 0 || !isHarmlessSmallerSize(fault));
  }

  /** A small size that spares users only shows where a threshold lies, which the team chooses. */
  private boolean isHarmlessSmallerSize(NamedFault fault) {
    List<PlannedFault> aimed =
        group.rules().stream().flatMap(each -> each.facts().aimed().stream()).distinct().toList();
    return aimed.stream()
        .filter(each -> each.name().equals(fault.label()) && !each.hurtsUsers())
        .anyMatch(
            own ->
                aimed.stream()
                    .anyMatch(
                        other -> other.family().equals(own.family()) && other.size() > own.size()));
  }

  private RequirementResult forFault(
      Requirement requirement, NamedFault fault, Detection detection) {
    RequirementResult measured = requirement.evaluate(fault.label(), detection);
    RequirementResult result =
        measured.status() == Status.NOT_MET ? explained(measured, fault) : measured;
    return onMap
        .map(each -> each.unlessConditional(requirement, fault.label(), result))
        .orElse(result);
  }

  private RequirementResult explained(RequirementResult failed, NamedFault fault) {
    List<RuleTuning> detecting =
        group.rules().stream().filter(rule -> rule.score().detectedCount(fault) > 0).toList();
    if (detecting.isEmpty()) {
      return mayUntestedRuleDetect()
          ? failed.inDoubt("no tested rule detects it, but an untested rule might")
          : failed;
    }
    if (detecting.stream().noneMatch(this::counts)) {
      return failed.inDoubt("only rules with assumed bindings detect it");
    }
    return gate.isRouted()
        ? failed.explainedBy(detecting.stream().flatMap(GroupGate::whyUndelivered).toList())
        : failed;
  }

  private boolean mayUntestedRuleDetect() {
    Set<String> sound =
        group.rules().stream()
            .filter(each -> !each.verdict().kind().isProblem())
            .map(RuleTuning::name)
            .collect(Collectors.toSet());
    return !gate.allowsUntested()
        && untested.stream()
            .anyMatch(
                each -> sound.contains(each.rule()) || each.cause() == UntestedRule.Cause.SKIPPED);
  }

  private static Stream<String> whyUndelivered(RuleTuning rule) {
    return rule.delivery().problems().stream()
        .map(each -> rule.name() + ": " + each.message())
        .distinct();
  }
}

package dev.skew.alerts.gate;

import dev.skew.alerts.tuning.Tuning;
import dev.skew.alerts.tuning.Tuning.RuleTuning;
import dev.skew.alerts.tuning.UntestedRules;
import dev.skew.history.gate.HistoryGate;
import dev.skew.history.threshold.HistoryStudy;
import dev.skew.history.threshold.RuleHistory;
import dev.skew.judge.gate.Gate;
import dev.skew.judge.gate.Requirement;
import dev.skew.judge.gate.Requirement.RequirementResult;
import dev.skew.map.gate.MapGate;
import dev.skew.map.plan.UntestedRule;
import dev.skew.observe.lint.DeliveryCheck;
import dev.skew.observe.pager.Undelivered;
import dev.skew.project.WiringReport;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.simulation.CheckResult;
import dev.skew.rehearse.tune.rule.Severity;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks requirements on the history, the runs and the map of a tuning, and that they are not met
 * vacuously.
 */
public final class TuningGate {

  private final Gate gate;
  private final Tuning tuning;
  private final List<UntestedRule> untested;
  private final Optional<MapGate> onMap;
  private final List<GroupGate> groups;

  /** The rules that were evaluated on simulated or recorded series. */
  private final List<RuleTuning> withData;

  /** Takes the rules that the simulation could not test. */
  public TuningGate(Gate gate, Tuning tuning, List<UntestedRule> untested) {
    this.gate = gate;
    this.tuning = tuning;
    this.untested = untested;
    this.onMap = tuning.map().map(map -> new MapGate(gate, map, tuning.oldMap()));
    this.groups =
        tuning.groups().stream().map(each -> new GroupGate(gate, each, untested, onMap)).toList();
    Set<String> simulated =
        UntestedRules.evaluated(tuning.rules(), untested).stream()
            .map(RuleTuning::name)
            .collect(Collectors.toSet());
    this.withData =
        tuning.rules().stream()
            .filter(
                each ->
                    simulated.contains(each.name())
                        || (each.isTestedOnHistory() && !each.isHeartbeat()))
            .toList();
  }

  /** The result of each requirement, followed by any implicit check that failed. */
  public List<RequirementResult> evaluate(Supplier<DeliveryCheck> routes) {
    if (gate.requirements().isEmpty()) {
      return List.of();
    }
    if (tuning.isPartial()) {
      return gate.requirements().stream().map(onMap.orElseThrow()::evaluatePartial).toList();
    }
    List<RequirementResult> results = new ArrayList<>();
    gate.requirements().forEach(each -> results.addAll(resultsOf(each)));
    tuning
        .history()
        .flatMap(study -> new HistoryGate(study, gate).checkConstantAlerts())
        .ifPresent(results::add);
    if (!gate.allowsUntested()) {
      failedCheck(Gate.ALL_TESTED, untestedRules()).ifPresent(results::add);
      failedCheck(Gate.ALL_CONFIRMED, assumedBindings()).ifPresent(results::add);
    }
    List<String> dropped =
        gate.isRouted() && !gate.allowsUndelivered() ? dropped(withData, routes.get()) : List.of();
    if (!dropped.isEmpty()) {
      results.add(
          new RequirementResult(
              Gate.ALL_DELIVERED, CheckResult.fails(dropped.size() + " undelivered"), dropped));
    }
    return results;
  }

  /**
   * Fails if a requirement on the rules counts alerts of which the audit cannot tell whether they
   * are sent. The map has that doubt in each result.
   */
  public Optional<RequirementResult> checkWiring(WiringReport wiring) {
    boolean applies =
        onMap.isPresent()
            && !gate.requirements().stream().allMatch(Requirement::needsMap)
            && !gate.allowsAssumed();
    return wiring
        .assumption()
        .filter(any -> applies)
        .map(text -> RequirementResult.untested(Gate.ALL_WIRED, "unknown", List.of(text)));
  }

  private List<RequirementResult> resultsOf(Requirement requirement) {
    if (requirement.needsMap()) {
      return List.of(onMap.orElseThrow().evaluate(requirement));
    }
    List<RequirementResult> recorded =
        tuning
            .history()
            .map(study -> new HistoryGate(study, gate).evaluate(requirement))
            .orElse(List.of());
    List<GroupGate> tested = groups.stream().filter(GroupGate::isTested).toList();
    if (tested.isEmpty() && recorded.isEmpty()) {
      return List.of(requirement.notTested(whyNotTested()));
    }
    // The rules of a group without runs were tested on the history, or fail the check of coverage.
    boolean skipsUntestedGroups = gate.allowsUntested() || !recorded.isEmpty();
    List<RequirementResult> results = new ArrayList<>(recorded);
    for (GroupGate each : skipsUntestedGroups ? tested : groups) {
      String name = each.group().name();
      boolean isNamed = groups.size() > 1 && !name.isEmpty();
      each.evaluate(requirement).forEach(result -> results.add(isNamed ? result.in(name) : result));
    }
    return results;
  }

  private String whyNotTested() {
    if (assumedRules().findAny().isPresent()) {
      return "all tested rules have assumed bindings";
    }
    return tuning.history().filter(HistoryStudy::hasTestedRule).isPresent()
        ? "no incident is listed for the history"
        : "no rule could be tested";
  }

  private Stream<RuleTuning> assumedRules() {
    return gate.allowsAssumed() ? Stream.empty() : withData.stream().filter(RuleTuning::isAssumed);
  }

  private List<String> untestedRules() {
    return UntestedRules.despiteHistory(untested, tuning).stream()
        .map(each -> each.rule() + ": " + each.reason())
        .toList();
  }

  private List<String> assumedBindings() {
    return assumedRules()
        .filter(each -> each.history().filter(RuleHistory::isTestedWithoutAssumption).isEmpty())
        .map(each -> each.name() + ": " + String.join(", ", each.facts().assumedMetrics()))
        .toList();
  }

  private static Optional<RequirementResult> failedCheck(String subject, List<String> rules) {
    return rules.isEmpty()
        ? Optional.empty()
        : Optional.of(
            RequirementResult.untested(subject, Sentences.count(rules.size(), "rule"), rules));
  }

  /** Inhibition is intended, and so is dropping heartbeats and informational alerts. */
  private static List<String> dropped(List<RuleTuning> rules, DeliveryCheck check) {
    long start = ReferenceSeries.scenario().start().toEpochMilli();
    Set<String> reasons = new LinkedHashSet<>();
    for (RuleTuning rule : rules) {
      if (Severity.of(rule.rule()) == Severity.INFO) {
        continue;
      }
      rule.delivery().problems().stream()
          .filter(each -> each.cause() != Undelivered.Cause.INHIBITED)
          .forEach(each -> reasons.add(rule.name() + ": " + each.message()));
      if (!rule.score().detectsAnything()) {
        // It never fired for a fault, so its route follows from the labels that it would have.
        check
            .whyUndeliveredDuring(rule.rule(), start, start)
            .flatMap(now -> check.whyNeverDelivered(rule.rule(), start))
            .ifPresent(reason -> reasons.add(rule.name() + ": " + reason));
      }
    }
    return List.copyOf(reasons);
  }
}

package dev.skew.serve.result;

import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.lint.DeliveryCheck;
import dev.skew.observe.lint.Finding;
import dev.skew.observe.lint.RuleLint;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.adopt.ProfileProposal;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.tune.PlannedScenario;
import dev.skew.rehearse.tune.advice.Tuning;
import dev.skew.rehearse.tune.advice.TuningPlan;
import dev.skew.rehearse.tune.advice.UntestedRule;
import dev.skew.rehearse.tune.report.FaultResponse;
import dev.skew.rehearse.tune.report.Gate;
import dev.skew.rehearse.tune.report.Requirement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of tuning a set of rules.
 *
 * @param findings lint findings
 * @param gateResults the results of the gate
 * @param isRouted whether the user gave a routing configuration
 * @param plan empty if the user chose the scenarios
 * @param proposal a profile under which more rules can be tested
 */
public record TuneReport(
    String file,
    List<Finding> findings,
    Tuning tuning,
    List<Requirement.RequirementResult> gateResults,
    boolean isRouted,
    Optional<TuningPlan> plan,
    List<UntestedRule> untested,
    Optional<ProfileProposal> proposal) {

  public static TuneReport of(
      RuleFile file,
      Tuning tuning,
      Gate gate,
      Optional<TuningPlan> plan,
      MonitoringProfile profile,
      Routing routing) {
    List<UntestedRule> untested = UntestedRule.in(file, tuning, plan);
    return new TuneReport(
        file.name(),
        RuleLint.findings(file, ReferenceSeries.lintContext(file.groups(), profile)),
        tuning,
        gate.evaluate(
            tuning,
            untested,
            () -> new DeliveryCheck(routing, ReferenceSeries.coverage(file.groups(), profile))),
        gate.isRouted(),
        plan,
        untested,
        untested.isEmpty() ? Optional.empty() : ProfileProposal.find(file.groups(), profile));
  }

  /** Whether the gate passes. */
  public boolean isMet() {
    return gateResults.stream().allMatch(Requirement.RequirementResult::isMet);
  }

  public String title() {
    return plan.isPresent() ? file : file + " in " + tuning.scenario();
  }

  public List<FaultResponse> matrix() {
    return FaultResponse.matrix(tuning, untested);
  }

  /** The rows of the matrix by scenario, in the order of the plan. */
  public Map<String, List<FaultResponse>> matrixByScenario() {
    List<FaultResponse> rows = matrix();
    if (plan.isEmpty()) {
      return Map.of(tuning.scenario(), rows);
    }
    Map<String, List<FaultResponse>> blocks = new LinkedHashMap<>();
    for (PlannedScenario scenario : plan.get().scenarios()) {
      blocks.put(
          scenario.name(),
          scenario.faults().stream()
              .flatMap(
                  fault -> rows.stream().filter(row -> row.fault().label().equals(fault.name())))
              .toList());
    }
    return blocks;
  }

  /** A self-contained page. */
  public String html() {
    return TunePage.of(this);
  }

  /** Writes the fields of one object. */
  public void writeTo(JsonObject json) {
    TuneReportJson.write(json, this);
  }
}

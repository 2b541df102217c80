package dev.skew.alerts.report;

import dev.skew.alerts.advice.Tuning;
import dev.skew.alerts.coverage.CoverageMap;
import dev.skew.alerts.coverage.Failure;
import dev.skew.alerts.coverage.FaultResult;
import dev.skew.alerts.coverage.FaultResult.Outcome;
import dev.skew.alerts.coverage.MapChange;
import dev.skew.alerts.report.Requirement.RequirementResult;
import dev.skew.alerts.report.Requirement.Status;
import dev.skew.rehearse.meter.Units;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks the requirements on a coverage map.
 *
 * @param allowsAssumed whether the page of a rule with an assumed binding counts
 */
record MapGate(Tuning tuning, boolean allowsUntested, boolean allowsAssumed) {
  RequirementResult evaluate(Requirement requirement) {
    CoverageMap map = tuning.map().orElseThrow();
    List<Failure> judged =
        requirement.measure() == Requirement.Measure.COVERAGE ? map.largest() : map.harmful();
    if (judged.isEmpty()) {
      return new RequirementResult(
          requirement.text(), Status.NOT_TESTED, "no failure hurt users", List.of());
    }
    List<Failure> gaps =
        requirement.needsBaseline()
            ? tuning.mapChanges().orElseThrow().stream()
                .filter(each -> each.kind().opensGap())
                .map(MapChange::after)
                .toList()
            : judged.stream().filter(each -> !isCovered(each)).toList();
    double value =
        switch (requirement.measure()) {
          case COVERAGE -> 1 - (double) gaps.size() / judged.size();
          case SILENT_HARM ->
              gaps.stream().mapToDouble(each -> each.harm().share()).max().orElse(0);
          default -> gaps.size();
        };
    RequirementResult result =
        requirement.result(
            "", value, requirement.needsBaseline() ? "" + gaps.size() : Units.percent(value));
    if (result.isMet()) {
      return qualified(result, withoutResult(requirement, map));
    }
    List<String> reasons = new ArrayList<>();
    gaps.stream()
        .filter(
            each ->
                requirement.measure() != Requirement.Measure.SILENT_HARM
                    || each.harm().share() > requirement.bound())
        .forEach(
            each ->
                reasons.add(
                    each.name()
                        + (each.response() == Failure.Response.PAGES
                            ? " pages only on assumed bindings"
                            : " does not page")));
    boolean isOpen =
        (!allowsUntested && !map.untested().isEmpty())
            || gaps.stream().allMatch(each -> each.response() == Failure.Response.PAGES);
    return new RequirementResult(
        result.subject(), isOpen ? Status.NOT_TESTED : result.status(), result.measured(), reasons);
  }

  private boolean isCovered(Failure failure) {
    return !failure.isGap()
        && (allowsAssumed || !failure.pages().stream().allMatch(Failure.Alert::isAssumed));
  }

  /** The faults that could break a requirement unnoticed, each with the reason. */
  private List<String> withoutResult(Requirement requirement, CoverageMap map) {
    List<String> reasons = new ArrayList<>();
    map.results(Outcome.NOT_TESTED).forEach(each -> reasons.add(each.name() + " has no result"));
    if (requirement.needsBaseline()) {
      for (FaultResult old : tuning.oldMap().orElseThrow().results(Outcome.NOT_TESTED)) {
        if (map.result(old.name()).filter(now -> now.outcome() == Outcome.GAP).isPresent()) {
          reasons.add(old.name() + " has no result in the baseline");
        }
      }
    }
    return reasons;
  }

  /**
   * A bound that holds says nothing about the faults without a result, even if they are allowed.
   */
  private RequirementResult qualified(RequirementResult met, List<String> unknown) {
    if (unknown.isEmpty()) {
      return met;
    }
    String measured =
        "%s without %d untested %s"
            .formatted(met.measured(), unknown.size(), unknown.size() == 1 ? "fault" : "faults");
    return new RequirementResult(
        met.subject(), allowsUntested ? Status.MET : Status.NOT_TESTED, measured, unknown);
  }
}

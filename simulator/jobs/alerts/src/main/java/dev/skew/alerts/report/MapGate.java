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
            ? newGaps()
            : judged.stream().filter(failure -> !isCovered(failure)).toList();
    RequirementResult result = measure(requirement, gaps, judged.size());
    if (result.isMet()) {
      return qualified(result, withoutResult(requirement, map));
    }
    Status status = mayBeCovered(gaps, map) ? Status.NOT_TESTED : result.status();
    return new RequirementResult(
        result.subject(), status, result.measured(), violations(requirement, gaps));
  }

  /** Further runs can break any requirement, but cannot close a gap that already breaks one. */
  RequirementResult evaluatePartial(Requirement requirement) {
    if (requirement.needsMap() && requirement.measure() != Requirement.Measure.COVERAGE) {
      RequirementResult soFar = evaluate(requirement);
      if (soFar.status() == Status.NOT_MET) {
        return soFar;
      }
    }
    return new RequirementResult(
        requirement.text(), Status.NOT_TESTED, "the tuning stopped before its last run", List.of());
  }

  private List<Failure> newGaps() {
    return tuning.mapChanges().orElseThrow().stream()
        .filter(change -> change.kind().opensGap())
        .map(MapChange::after)
        .toList();
  }

  private static RequirementResult measure(
      Requirement requirement, List<Failure> gaps, int judgedCount) {
    double value =
        switch (requirement.measure()) {
          case COVERAGE -> 1 - (double) gaps.size() / judgedCount;
          case SILENT_HARM -> gaps.stream().mapToDouble(gap -> gap.harm().share()).max().orElse(0);
          default -> gaps.size();
        };
    String text =
        requirement.needsBaseline() ? Integer.toString(gaps.size()) : Units.percent(value);
    return requirement.result("", value, text);
  }

  /** Whether gaps could page in production, through an untested rule or an assumed binding. */
  private boolean mayBeCovered(List<Failure> gaps, CoverageMap map) {
    boolean hasUntestedRules = !allowsUntested && !map.untested().isEmpty();
    return hasUntestedRules || gaps.stream().allMatch(MapGate::pagesOnAssumption);
  }

  /** A failure that always pages counts as a gap only because its rules have assumed bindings. */
  private static boolean pagesOnAssumption(Failure gap) {
    return gap.response() == Failure.Response.PAGES;
  }

  /** One line for each gap that counts against a requirement. */
  private static List<String> violations(Requirement requirement, List<Failure> gaps) {
    List<String> lines = new ArrayList<>();
    for (Failure gap : gaps) {
      boolean isTolerated =
          requirement.measure() == Requirement.Measure.SILENT_HARM
              && gap.harm().share() <= requirement.bound();
      if (!isTolerated) {
        String problem =
            pagesOnAssumption(gap) ? "pages only on assumed bindings or traffic" : "does not page";
        lines.add(gap.name() + " " + problem);
      }
    }
    return lines;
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

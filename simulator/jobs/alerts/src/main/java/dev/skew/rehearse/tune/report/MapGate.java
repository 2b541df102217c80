package dev.skew.rehearse.tune.report;

import dev.skew.rehearse.meter.Units;
import dev.skew.rehearse.tune.advice.Tuning;
import dev.skew.rehearse.tune.coverage.CoverageMap;
import dev.skew.rehearse.tune.coverage.Failure;
import dev.skew.rehearse.tune.coverage.MapChange;
import dev.skew.rehearse.tune.report.Requirement.RequirementResult;
import dev.skew.rehearse.tune.report.Requirement.Status;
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
        requirement.measure() == Requirement.Measure.COVERAGE
            ? map.largest()
            : map.where(Failure::hurts);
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
          case COVERAGE -> 1 - (double) weight(gaps) / weight(judged);
          case SILENT_HARM ->
              gaps.stream().mapToDouble(each -> each.harm().share()).max().orElse(0);
          default -> gaps.size();
        };
    RequirementResult result =
        requirement.result(
            "", value, requirement.needsBaseline() ? "" + gaps.size() : Units.percent(value));
    if (result.isMet()) {
      return allowsUntested || map.aborted().isEmpty()
          ? result
          : new RequirementResult(
              result.subject(),
              Status.NOT_TESTED,
              result.measured(),
              map.aborted().stream().map(name -> name + " has no result").toList());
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

  /** A representative counts for the faults that it stands for. */
  private static int weight(List<Failure> failures) {
    return failures.stream().mapToInt(each -> 1 + each.alike().size()).sum();
  }
}

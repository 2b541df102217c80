package dev.skew.map.gate;

import dev.skew.judge.gate.Gate;
import dev.skew.judge.gate.Requirement;
import dev.skew.judge.gate.Requirement.RequirementResult;
import dev.skew.judge.gate.Requirement.Status;
import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.FaultResult;
import dev.skew.map.coverage.FaultResult.Outcome;
import dev.skew.map.coverage.MapChange;
import dev.skew.map.report.ConditionText;
import dev.skew.rehearse.meter.Units;
import dev.skew.rehearse.tune.PlannedFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the requirements on a coverage map.
 *
 * @param baseline the map of the earlier rules or system
 */
public record MapGate(Gate gate, CoverageMap map, Optional<CoverageMap> baseline) {
  public RequirementResult evaluate(Requirement requirement) {
    List<Failure> judged = new ArrayList<>(map.harmful());
    judged.addAll(unnoticedWork(map));
    if (requirement.measure() == Requirement.Measure.COVERAGE) {
      judged = CoverageMap.largestAmong(judged);
    }
    if (judged.isEmpty()) {
      return requirement.notTested("no failure hurt users");
    }
    List<Failure> gaps =
        requirement.needsBaseline()
            ? newGaps()
            : judged.stream().filter(failure -> !isCovered(failure)).toList();
    RequirementResult result = measure(requirement, gaps, judged.size());
    if (result.isMet()) {
      return qualified(result, withoutResult(requirement));
    }
    List<String> violations = violations(requirement, gaps);
    return mayBeMet(requirement, gaps, judged.size())
        ? RequirementResult.untested(result.subject(), result.measured(), violations)
        : result.explainedBy(violations);
  }

  /** Further runs can break any requirement, but cannot close a gap that already breaks one. */
  public RequirementResult evaluatePartial(Requirement requirement) {
    if (requirement.needsMap() && requirement.measure() != Requirement.Measure.COVERAGE) {
      RequirementResult soFar = evaluate(requirement);
      if (soFar.status() == Status.NOT_MET) {
        return soFar;
      }
    }
    return requirement.notTested("the tuning stopped before its last run");
  }

  /**
   * Whether a requirement for single faults applies to one. It does to a counted fault that does
   * harm, or that is the largest of its kind.
   */
  public boolean judges(String fault) {
    return map.result(fault)
        .filter(each -> each.outcome() != Outcome.UNCOUNTED)
        .filter(each -> doesHarm(each) || !hasLargerSize(each.fault().fault()))
        .isPresent();
  }

  private static boolean doesHarm(FaultResult result) {
    return result.failure().stream()
        .flatMap(Failure::cases)
        .anyMatch(each -> each.hurts() || each.stopsWork());
  }

  private boolean hasLargerSize(PlannedFault fault) {
    return map.results().stream()
        .filter(each -> each.outcome() != Outcome.UNCOUNTED)
        .map(each -> each.fault().fault())
        .anyMatch(other -> other.family().equals(fault.family()) && other.size() > fault.size());
  }

  /**
   * The result of a requirement for one fault, unless an assumed setting decides whether that fault
   * is detected.
   */
  public RequirementResult unlessConditional(
      Requirement requirement, String fault, RequirementResult result) {
    if (gate.allowsAssumed()) {
      return result;
    }
    boolean needsPage = requirement.measure() == Requirement.Measure.PAGE_RECALL;
    return map.result(fault)
        .flatMap(FaultResult::failure)
        .filter(
            failure ->
                needsPage
                    || failure.cases().anyMatch(each -> each.response() == Failure.Response.SILENT))
        .flatMap(ConditionText::of)
        .map(condition -> result.inDoubt("it " + condition))
        .orElse(result);
  }

  /** They count like gaps. For work in the background, a warning is enough. */
  private List<Failure> unnoticedWork(CoverageMap of) {
    return of.stoppedWork().stream().filter(this::isUnnoticedWork).toList();
  }

  private boolean isUnnoticedWork(Failure failure) {
    return gate.allowsAssumed()
        ? failure.stopsWorkUnnoticed()
        : (failure.cases().anyMatch(Failure::stopsWorkUnnoticed) || !failure.premises().isEmpty());
  }

  private List<Failure> newGaps() {
    Stream<Failure> unpaged =
        MapChange.between(baseline.orElseThrow(), map).stream()
            .filter(change -> change.kind().opensGap())
            .map(MapChange::after)
            .filter(each -> !(each.isConditional() || each.stopsWork()) || !isCovered(each));
    Stream<Failure> ofBaseline =
        map.results().stream()
            .filter(each -> each.reason() == FaultResult.Reason.BASELINE_TEST)
            .flatMap(each -> each.failure().filter(this::isUnnoticedWork).stream());
    Stream<Failure> unnoticed =
        Stream.concat(unnoticedWork(map).stream(), ofBaseline).filter(this::wasFine);
    return Stream.concat(unpaged, unnoticed).distinct().toList();
  }

  /** Whether the baseline lacks the fault, or needs no rule for it. */
  private boolean wasFine(Failure failure) {
    return baseline
        .orElseThrow()
        .result(failure.name())
        .filter(
            old ->
                old.outcome() == Outcome.NOT_TESTED
                    || old.failure().filter(Failure::needsRule).isPresent())
        .isEmpty();
  }

  private RequirementResult measure(Requirement requirement, List<Failure> gaps, int judgedCount) {
    double value =
        switch (requirement.measure()) {
          case COVERAGE -> 1 - (double) gaps.size() / judgedCount;
          case SILENT_HARM -> gaps.stream().mapToDouble(this::silentShare).max().orElse(0);
          default -> gaps.size();
        };
    String text =
        requirement.needsBaseline() ? Integer.toString(gaps.size()) : Units.percent(value);
    return requirement.result("", value, text);
  }

  /** Requests do not measure stopped work, so all of it counts as lost. */
  private double silentShare(Failure gap) {
    if (gap.stopsWork() && !gap.isConditional()) {
      return 1;
    }
    return (gate.allowsAssumed() ? gap.harm() : gap.harmAtStake()).share();
  }

  /**
   * Whether it could hold in production, through an untested rule or if assumptions turn out well.
   */
  private boolean mayBeMet(Requirement requirement, List<Failure> gaps, int judgedCount) {
    boolean hasUntestedRules = !gate.allowsUntested() && !map.untested().isEmpty();
    List<Failure> certain = gaps.stream().filter(gap -> doubtAbout(gap).isEmpty()).toList();
    return hasUntestedRules || measure(requirement, certain, judgedCount).isMet();
  }

  /** Why a failure that counts as a gap may be none. */
  private Optional<String> doubtAbout(Failure gap) {
    boolean isOpen = gap.isConditional() || (gap.stopsWork() && gap.dependsOnAssumption());
    if (isOpen && !gate.allowsAssumed()) {
      return ConditionText.of(gap);
    }
    if (map.result(gap.name()).orElseThrow().isProvisional() && !gate.allowsAssumed()) {
      return Optional.of("has not run under other settings yet");
    }
    return Optional.empty();
  }

  /** One line for each gap that counts against a requirement. */
  private List<String> violations(Requirement requirement, List<Failure> gaps) {
    List<String> lines = new ArrayList<>();
    for (Failure gap : gaps) {
      boolean isTolerated =
          requirement.measure() == Requirement.Measure.SILENT_HARM
              && silentShare(gap) <= requirement.bound();
      if (!isTolerated) {
        String defect = gap.stopsWork() ? "stops work, and notifies nobody" : "does not page";
        lines.add(gap.name() + " " + doubtAbout(gap).orElse(defect));
      }
    }
    return lines;
  }

  private boolean isCovered(Failure failure) {
    if (failure.stopsWork() && !failure.isConditional()) {
      return !isUnnoticedWork(failure);
    }
    return gate.allowsAssumed() ? !failure.isUnpaged() : !failure.mayBeGap();
  }

  /** The faults that could break a requirement unnoticed, each with the reason. */
  private List<String> withoutResult(Requirement requirement) {
    List<String> reasons = new ArrayList<>();
    map.results(Outcome.NOT_TESTED).forEach(each -> reasons.add(each.name() + " has no result"));
    if (requirement.needsBaseline()) {
      for (FaultResult old : baseline.orElseThrow().results(Outcome.NOT_TESTED)) {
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
    return gate.allowsUntested()
        ? new RequirementResult(met.subject(), met.result().withDetail(measured), unknown)
        : RequirementResult.untested(met.subject(), measured, unknown);
  }
}

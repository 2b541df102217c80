package dev.skew.rehearse.tune.report;

import dev.skew.observe.lint.DeliveryCheck;
import dev.skew.observe.pager.Undelivered;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.tune.advice.Tuning;
import dev.skew.rehearse.tune.advice.Tuning.RuleTuning;
import dev.skew.rehearse.tune.advice.UntestedRule;
import dev.skew.rehearse.tune.report.Requirement.RequirementResult;
import dev.skew.rehearse.tune.report.Requirement.Status;
import dev.skew.rehearse.tune.rule.Severity;
import dev.skew.rehearse.tune.trial.NamedFault;
import dev.skew.rehearse.tune.trial.Score;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Checks requirements, and that they are not met vacuously.
 *
 * @param isRouted whether the user gave a routing configuration, so that notifications count
 *     instead of firing alerts
 * @param allowsUntested accept untested rules, provided that some rule was tested
 * @param allowsUndelivered accept alerts that the routing drops; they still detect nothing
 */
public record Gate(
    List<Requirement> requirements,
    boolean isRouted,
    boolean allowsUntested,
    boolean allowsUndelivered) {

  public static final String ALL_TESTED = "rule coverage";
  public static final String ALL_DELIVERED = "alert delivery";

  public Gate {
    requirements = List.copyOf(requirements);
  }

  /** The result of each requirement, followed by any implicit check that failed. */
  public List<RequirementResult> evaluate(
      Tuning tuning, List<UntestedRule> untested, Supplier<DeliveryCheck> routes) {
    if (requirements.isEmpty()) {
      return List.of();
    }
    boolean isVacuous =
        tuning.overall().detections().isEmpty()
            || FaultResponse.evaluated(tuning, untested).isEmpty();
    boolean isIncomplete = !untested.isEmpty() && !allowsUntested;
    Score score = isRouted ? tuning.notified() : tuning.overall();
    List<RequirementResult> results = new ArrayList<>();
    for (Requirement each : requirements) {
      if (isVacuous) {
        results.add(
            new RequirementResult(
                each.text(), Status.NOT_TESTED, "no rule could be tested", List.of()));
      } else if (each.isPerFault()) {
        Score counted = each.measure() == Requirement.Measure.PAGE_RECALL ? tuning.paged() : score;
        for (var found : counted.detections().entrySet()) {
          RequirementResult result = each.evaluate(found.getKey(), found.getValue());
          results.add(explained(result, found.getKey(), tuning, isIncomplete));
        }
      } else {
        results.add(each.evaluate(score));
      }
    }
    if (isIncomplete) {
      results.add(
          new RequirementResult(
              ALL_TESTED,
              Status.NOT_TESTED,
              untested.size() + (untested.size() == 1 ? " rule" : " rules"),
              untested.stream().map(each -> each.rule() + ": " + each.reason()).toList()));
    }
    List<String> dropped =
        isRouted && !allowsUndelivered
            ? dropped(FaultResponse.evaluated(tuning, untested), routes.get())
            : List.of();
    if (!dropped.isEmpty()) {
      results.add(
          new RequirementResult(
              ALL_DELIVERED, Status.NOT_MET, dropped.size() + " undelivered", dropped));
    }
    return results;
  }

  private RequirementResult explained(
      RequirementResult result, NamedFault fault, Tuning tuning, boolean isIncomplete) {
    if (result.status() != Status.NOT_MET) {
      return result;
    }
    if (isIncomplete && FaultResponse.detection(tuning.overall(), fault).isEmpty()) {
      return new RequirementResult(
          result.subject(),
          Status.NOT_TESTED,
          result.measured(),
          List.of("no tested rule detects it, but an untested rule might"));
    }
    List<String> reasons =
        tuning.rules().stream()
            .filter(rule -> isRouted && FaultResponse.detection(rule.score(), fault).isPresent())
            .flatMap(
                rule ->
                    TuningFormat.undelivered(rule).stream()
                        .map(reason -> rule.name() + ": " + reason))
            .toList();
    return new RequirementResult(result.subject(), result.status(), result.measured(), reasons);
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

package dev.skew.rehearse.measure;

import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.monitor.TelemetryMeters;
import dev.skew.rehearse.simulation.CheckResult;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** The expectations of one step of a story, whose windows count from the time of the step. */
public final class StepExpectations {

  private final List<ExpectationEvaluator> evaluators;
  private final TelemetryMeters telemetry;

  StepExpectations(List<ExpectationEvaluator> evaluators, TelemetryMeters telemetry) {
    this.evaluators = List.copyOf(evaluators);
    this.telemetry = telemetry;
    evaluators.forEach(ExpectationEvaluator::postpone);
  }

  /**
   * Gives the step its time.
   *
   * @param isPlanned whether that time was known before the run
   * @return the times at which the run must pause for them
   */
  public List<Long> countFrom(long stepNanos, boolean isPlanned) {
    evaluators.forEach(each -> each.countFrom(stepNanos, isPlanned));
    return evaluators.stream()
        .flatMap(each -> Stream.of(each.startNanos(), each.endNanos()))
        .toList();
  }

  /** When the last of them was first met, or else when the last of their windows starts. */
  public OptionalLong shownNanos() {
    return evaluators.stream().mapToLong(ExpectationEvaluator::shownNanos).max();
  }

  /**
   * Their results, once the step has a time.
   *
   * @param isComplete whether the run has reached the end of its scenario
   */
  public List<ExpectationResult> evaluate(boolean stopped, long atNanos, boolean isComplete) {
    List<ExpectationResult> results = new ArrayList<>();
    for (ExpectationEvaluator each : evaluators) {
      results.add(
          isComplete && each.startNanos() >= atNanos
              ? ExpectationResult.of(
                  Sentences.of(each.expectation()),
                  CheckResult.notTested(
                      "the run ends before its window starts; increase the duration",
                      "increase the duration"),
                  Report.Scope.EVERY_SEED)
              : each.evaluate(stopped, atNanos, telemetry));
    }
    return results;
  }
}

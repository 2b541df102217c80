package dev.skew.rehearse.measure;

import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.scenario.Expectation.Probe;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;

/** Counts the operations that definitely failed. Each one that timed out may have failed too. */
final class FailedOperationsMeter implements Meter.OfCompletions {

  private final OperationKinds kinds;
  private long failed;
  private long unknown;

  FailedOperationsMeter(OperationKinds kinds) {
    this.kinds = kinds;
  }

  /** A scenario that expects a number of unknown outcomes distinguishes them from failures. */
  static boolean suits(Scenario scenario) {
    return ModelFeature.EVIDENCE_FOR_RESULTS.isIn(scenario.model())
        && scenario.allExpectations().stream()
            .noneMatch(
                each ->
                    each.probe() instanceof Probe.OfMeasure probe
                        && probe.type() == Measure.OPERATIONS_UNKNOWN);
  }

  @Override
  public void onCompleted(Invocation invocation, Completion completion) {
    Outcome outcome = kinds.outcomeOf(invocation, completion);
    failed += outcome == Outcome.FAILED ? 1 : 0;
    unknown += outcome == Outcome.UNKNOWN ? 1 : 0;
  }

  @Override
  public double value(long atNanos) {
    return (double) failed;
  }

  @Override
  public double uncertainty() {
    return (double) unknown;
  }

  @Override
  public String uncertaintyReason() {
    return "operations that timed out may have failed, unless you also expect operations-unknown";
  }
}

package dev.skew.rehearse.measure;

import dev.skew.rehearse.simulation.CheckResult;
import java.util.Optional;

/**
 * Finds out whether any fault in the window of an expectation could have affected the operations
 * that it measures. Otherwise a good value says nothing about the faults.
 */
final class FaultExposure {

  private Optional<CheckResult> ofFirstFault = Optional.empty();
  private boolean awaitsOperation;
  private boolean isExposed;

  /**
   * @param whyUnreached why no request can meet the fault; empty if one can
   */
  void onFault(String command, Optional<String> whyUnreached) {
    awaitsOperation |= whyUnreached.isEmpty();
    if (ofFirstFault.isEmpty()) {
      ofFirstFault =
          Optional.of(
              whyUnreached
                  .map(reason -> CheckResult.inconclusive(reason, "add the call, or another fault"))
                  .orElseGet(
                      () ->
                          CheckResult.inconclusive(
                              "no operation followed " + command,
                              "let the workload run during the fault")));
    }
  }

  void onOperation() {
    isExposed |= awaitsOperation;
  }

  /** Empty if there was no fault, or if operations were exposed to one. */
  Optional<CheckResult> problem() {
    return isExposed ? Optional.empty() : ofFirstFault;
  }
}

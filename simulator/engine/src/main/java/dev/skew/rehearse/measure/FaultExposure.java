package dev.skew.rehearse.measure;

import dev.skew.rehearse.simulation.CheckResult;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.workload.Invocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds out whether any fault in the window of an expectation could have affected the operations
 * that it measures. Otherwise a good value says nothing about the faults.
 */
final class FaultExposure {

  /**
   * A fault that has not ended. One without a duration, such as a wipe, never does.
   *
   * @param whyUnreached why no request can meet the fault; empty if one can
   */
  private record Active(FaultEvent.Injected event, Optional<String> whyUnreached) {

    CheckResult problem() {
      return whyUnreached
          .map(reason -> CheckResult.inconclusive(reason, "add the call, or another fault"))
          .orElseGet(
              () ->
                  CheckResult.inconclusive(
                      "no operation ran during " + event.line(),
                      "let the workload run during the fault, or start the window after it"));
    }
  }

  private final List<Active> active = new ArrayList<>();
  private Optional<Active> firstEndedInWindow = Optional.empty();

  /** When the latest fault that requests could meet ended within the window. */
  private long lastEndNanos = Long.MIN_VALUE;

  private boolean isExposed;

  /**
   * Called for each fault that starts before the window ends.
   *
   * @param whyUnreached why no request can meet the fault; empty if one can
   */
  void onStart(FaultEvent.Injected event, Optional<String> whyUnreached) {
    if (!isExposed) {
      active.add(new Active(event, whyUnreached));
    }
  }

  void onEnd(long atNanos, FaultEvent.Cleared event, boolean isInWindow) {
    Optional<Active> ended =
        active.stream()
            .filter(each -> each.event().entry().equals(event.entry()))
            .filter(each -> each.event().command().equals(event.command()))
            .findFirst();
    ended.ifPresent(active::remove);
    if (isInWindow && ended.isPresent()) {
      firstEndedInWindow = firstEndedInWindow.or(() -> ended);
      if (ended.get().whyUnreached().isEmpty()) {
        lastEndNanos = atNanos;
      }
    }
  }

  /** Called when an operation in the window starts or completes. */
  void onOperation(Invocation invocation) {
    if (!isExposed) {
      isExposed = invocation.invokedNanos() < lastEndNanos || hasReachableFault();
    }
  }

  private boolean hasReachableFault() {
    return !active.isEmpty() && active.stream().anyMatch(each -> each.whyUnreached().isEmpty());
  }

  /** Empty if there was no fault, or if operations were exposed to one. */
  Optional<CheckResult> problem() {
    return isExposed
        ? Optional.empty()
        : firstEndedInWindow.or(() -> active.stream().findFirst()).map(Active::problem);
  }
}

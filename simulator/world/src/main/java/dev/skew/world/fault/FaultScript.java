package dev.skew.world.fault;

import java.time.Duration;
import java.util.List;

/**
 * One command line: a command, or several joined by {@code &&} and {@code sleep}, all on the same
 * nodes.
 */
public record FaultScript(List<Step> steps) {

  public FaultScript {
    steps = List.copyOf(steps);
    if (steps.isEmpty()) {
      throw new IllegalArgumentException("a line must contain at least one command");
    }
  }

  public static FaultScript of(FaultCommand command) {
    return new FaultScript(List.of(new Step(Duration.ZERO, command)));
  }

  /** Whether all steps are operator actions. */
  public boolean isOperatorAct() {
    return steps.stream().allMatch(step -> step.command().fault().isOperatorAct());
  }

  /** Whether all it does is end the fault with an ID, so that it is left out with that fault. */
  public boolean onlyEnds(String id) {
    return steps.stream()
        .allMatch(step -> step.command().fault() instanceof EndFault end && end.id().equals(id));
  }

  /**
   * Whether only a trainer may enter it: it injects a fault, or writes a tool's telemetry directly.
   */
  public boolean needsTrainer() {
    return !isOperatorAct()
        || steps.stream()
            .map(step -> step.command().fault())
            .anyMatch(fault -> fault.isTelemetryOnly() && !fault.isRead());
  }

  /**
   * One command of a line.
   *
   * @param after its delay from the start of the line
   */
  public record Step(Duration after, FaultCommand command) {}

  /** See {@link Fault#withoutCause}. */
  public FaultScript withoutCauses() {
    return new FaultScript(
        steps.stream().map(step -> new Step(step.after(), step.command().withoutCause())).toList());
  }
}

package dev.skew.rehearse.meter;

import dev.skew.kernel.Trace;
import dev.skew.world.fault.EndFault;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * When the first and the latest fault of a run started, and when the latest one ended.
 *
 * <p>An operator's action can be a precaution, a repair, or the cause of an outage. It counts as
 * the first fault if it stops a server, or if it is the last action before clients start to fail.
 */
public final class FaultStarts {

  /** Fewer failures in a row at one node may be background errors. */
  private static final int FAILURES_OF_OUTAGE = 3;

  private final Map<NodeId, Integer> failuresInARow = new HashMap<>(); // order has no effect
  private boolean hasServed;
  private boolean isFirstDecided;
  private OptionalLong lastActionNanos = OptionalLong.empty();
  private OptionalLong firstNanos = OptionalLong.empty();
  private OptionalLong lastNanos = OptionalLong.empty();
  private OptionalLong lastEndNanos = OptionalLong.empty();

  public FaultStarts(Trace trace) {
    trace.on(
        FaultEvent.Injected.class,
        (atNanos, event) -> onInjected(atNanos, event.command().fault()));
    trace.on(FaultEvent.Cleared.class, (atNanos, event) -> lastEndNanos = OptionalLong.of(atNanos));
  }

  private void onInjected(long atNanos, Fault fault) {
    if (fault.isTelemetryOnly()) {
      return;
    }
    if (isDisruptive(fault)) {
      lastNanos = OptionalLong.of(atNanos);
      decideFirst(lastNanos);
    } else if (areClientsFailing()) {
      decideFirst(OptionalLong.empty());
    } else if (fault.holdsDown()) {
      decideFirst(OptionalLong.of(atNanos));
    } else {
      lastActionNanos = OptionalLong.of(atNanos);
    }
  }

  /** Called for each completed operation of a workload. */
  public void onCompleted(Invocation invocation, Completion completion) {
    if (isFirstDecided) {
      return;
    }
    if (OperationMeters.isServed(invocation, completion)) {
      hasServed = true;
      failuresInARow.remove(invocation.node());
      return;
    }
    failuresInARow.merge(invocation.node(), 1, Integer::sum);
    if (hasServed && lastActionNanos.isPresent() && areClientsFailing()) {
      decideFirst(lastActionNanos);
    }
  }

  private boolean areClientsFailing() {
    return failuresInARow.values().stream().anyMatch(count -> count >= FAILURES_OF_OUTAGE);
  }

  private void decideFirst(OptionalLong nanos) {
    if (!isFirstDecided) {
      isFirstDecided = true;
      firstNanos = nanos;
    }
  }

  /** False for a repair, and for a command that only ends other faults. */
  public static boolean isDisruptive(Fault fault) {
    return !fault.isRemedy()
        && !(fault instanceof NetworkFault.Heal)
        && !(fault instanceof Fault.Clear)
        && !(fault instanceof EndFault);
  }

  /**
   * Until when the system was healthy. Empty if there was no fault, or if an operator first had to
   * respond to an outage that the scenario's settings caused.
   */
  public OptionalLong firstNanos() {
    return firstNanos;
  }

  public OptionalLong lastNanos() {
    return lastNanos;
  }

  public OptionalLong lastEndNanos() {
    return lastEndNanos;
  }
}

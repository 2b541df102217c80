package dev.skew.rehearse.meter;

import dev.skew.kernel.Trace;
import dev.skew.world.fault.EndFault;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.nemesis.FaultEvent;
import java.util.OptionalLong;

/** When the commands of a run first disturbed it, and when its latest fault started. */
public final class FaultStarts {

  private OptionalLong firstNanos = OptionalLong.empty();
  private OptionalLong lastNanos = OptionalLong.empty();

  public FaultStarts(Trace trace) {
    trace.on(
        FaultEvent.Injected.class,
        (atNanos, event) -> onInjected(atNanos, event.command().fault()));
  }

  private void onInjected(long atNanos, Fault fault) {
    if (firstNanos.isEmpty() && !fault.isTelemetryOnly()) {
      firstNanos = OptionalLong.of(atNanos);
    }
    if (isDisruptive(fault)) {
      lastNanos = OptionalLong.of(atNanos);
    }
  }

  /** False for a repair, and for a command that only ends other faults. */
  public static boolean isDisruptive(Fault fault) {
    return !fault.isRemedy()
        && !(fault instanceof NetworkFault.Heal)
        && !(fault instanceof Fault.Clear)
        && !(fault instanceof EndFault);
  }

  /** The first command that changed the cluster. An operator action can cause an outage too. */
  public OptionalLong firstNanos() {
    return firstNanos;
  }

  public OptionalLong lastNanos() {
    return lastNanos;
  }
}

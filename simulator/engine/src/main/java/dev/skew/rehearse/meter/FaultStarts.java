package dev.skew.rehearse.meter;

import dev.skew.kernel.Trace;
import dev.skew.world.fault.EndFault;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.nemesis.FaultEvent;
import java.util.OptionalLong;

/** When the first and the latest fault of a run started. */
public final class FaultStarts {

  private boolean hadCommand;
  private OptionalLong firstNanos = OptionalLong.empty();
  private OptionalLong lastNanos = OptionalLong.empty();

  public FaultStarts(Trace trace) {
    trace.on(
        FaultEvent.Injected.class,
        (atNanos, event) -> onInjected(atNanos, event.command().fault()));
  }

  private void onInjected(long atNanos, Fault fault) {
    if (fault.isTelemetryOnly()) {
      return;
    }
    if (isDisruptive(fault)) {
      lastNanos = OptionalLong.of(atNanos);
      firstNanos = hadCommand ? firstNanos : lastNanos;
    }
    hadCommand = true;
  }

  /** False for a repair, and for a command that only ends other faults. */
  public static boolean isDisruptive(Fault fault) {
    return !fault.isRemedy()
        && !(fault instanceof NetworkFault.Heal)
        && !(fault instanceof Fault.Clear)
        && !(fault instanceof EndFault);
  }

  /**
   * Until when the system was healthy. Empty if the first command is an operator's: it may repair
   * something that the scenario's settings have broken, or cause an outage itself.
   */
  public OptionalLong firstNanos() {
    return firstNanos;
  }

  public OptionalLong lastNanos() {
    return lastNanos;
  }
}

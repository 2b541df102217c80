package dev.skew.rehearse.scene;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.meter.FaultStarts;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** The injected faults and their durations, visible only to a trainer. */
public final class FaultHistory implements TraceListener {

  /** The oldest are evicted. */
  private static final int MAX_PERIODS = 2000;

  private final List<FaultPeriod> periods = new ArrayList<>();

  /**
   * The period in which a fault was active.
   *
   * @param entry the timeline entry or command ID
   * @param command the command, in the fault grammar
   * @param toNanos empty until the fault is cleared
   */
  public record FaultPeriod(
      String entry, String command, List<NodeId> nodes, long fromNanos, OptionalLong toNanos) {

    private boolean isEndedBy(FaultEvent.Cleared cleared) {
      return toNanos.isEmpty()
          && entry.equals(cleared.entry())
          && command.equals(cleared.line())
          && nodes.equals(cleared.nodes());
    }

    private FaultPeriod until(long nanos) {
      return new FaultPeriod(entry, command, nodes, fromNanos, OptionalLong.of(nanos));
    }
  }

  @Override
  public void onTraceEvent(long atNanos, TraceEvent event) {
    if (event instanceof FaultEvent.Injected injected
        && FaultStarts.isDisruptive(injected.command().fault())) {
      if (periods.size() == MAX_PERIODS) {
        periods.remove(0);
      }
      periods.add(
          new FaultPeriod(
              injected.entry(), injected.line(), injected.nodes(), atNanos, OptionalLong.empty()));
    } else if (event instanceof FaultEvent.Cleared cleared) {
      periods.replaceAll(each -> each.isEndedBy(cleared) ? each.until(atNanos) : each);
    }
  }

  /** The periods, in order of start time. */
  public List<FaultPeriod> periods() {
    return List.copyOf(periods);
  }
}

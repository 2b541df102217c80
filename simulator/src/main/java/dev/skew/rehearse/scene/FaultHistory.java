package dev.skew.rehearse.scene;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceListener;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** What was broken, and how long: the truth that only a trainer sees. */
public final class FaultHistory implements TraceListener {

  /** The oldest go first. */
  private static final int MOST = 2000;

  private final List<Spell> spells = new ArrayList<>();

  /**
   * A fault from its beginning to its end.
   *
   * @param entry of the timeline, or the id of a command
   * @param command as a trainer types it
   * @param toNanos empty while it lasts, and for what nobody has ended
   */
  public record Spell(
      String entry, String command, List<NodeId> nodes, long fromNanos, OptionalLong toNanos) {

    private boolean isEndedBy(FaultEvent.Cleared cleared) {
      return toNanos.isEmpty()
          && entry.equals(cleared.entry())
          && command.equals(cleared.line())
          && nodes.equals(cleared.nodes());
    }

    private Spell until(long nanos) {
      return new Spell(entry, command, nodes, fromNanos, OptionalLong.of(nanos));
    }
  }

  @Override
  public void onTraceEvent(long atNanos, TraceEvent event) {
    if (event instanceof FaultEvent.Injected begun && breaks(begun.command().fault())) {
      if (spells.size() == MOST) {
        spells.remove(0);
      }
      spells.add(
          new Spell(begun.entry(), begun.line(), begun.nodes(), atNanos, OptionalLong.empty()));
    } else if (event instanceof FaultEvent.Cleared cleared) {
      spells.replaceAll(each -> each.isEndedBy(cleared) ? each.until(atNanos) : each);
    }
  }

  /** What only ends others is no fault of its own. */
  private static boolean breaks(Fault fault) {
    return !fault.isRemedy()
        && !(fault instanceof NetworkFault.Heal)
        && !(fault instanceof Fault.Clear);
  }

  /** In the order of their beginnings. */
  public List<Spell> spells() {
    return List.copyOf(spells);
  }
}

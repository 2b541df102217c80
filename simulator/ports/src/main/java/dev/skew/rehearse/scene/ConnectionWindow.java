package dev.skew.rehearse.scene;

import dev.skew.kernel.SimTime;
import dev.skew.observe.table.Machine;
import dev.skew.rehearse.monitor.Premises;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.world.network.LinkCounters;
import dev.skew.world.network.VirtualNetwork;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;

/** Counts the recent messages between each two machines, from the network's own counters. */
public final class ConnectionWindow implements Onlooker {

  /** The pairs of more machines would take too long to count. */
  public static final int MAX_MACHINES = 64;

  /** The window covers between one and two of these. */
  private static final long STEP_NANOS = 2 * SimTime.SECOND;

  private final VirtualNetwork network;
  private final Premises premises;
  private final List<NodeId> machines;
  private Totals older;
  private Totals newer;

  /**
   * One direction between two machines that have talked, and its traffic in the window.
   *
   * @param delivered the messages that arrived
   * @param dropped the messages that will never arrive
   * @param lostPackets the packets that the link lost, including those that TCP sent again
   */
  public record Connection(NodeId from, NodeId to, long delivered, long dropped, long lostPackets) {

    private Connection minus(Connection earlier) {
      return new Connection(
          from,
          to,
          delivered - earlier.delivered,
          dropped - earlier.dropped,
          lostPackets - earlier.lostPackets);
    }
  }

  /** The traffic since the start of the run, ordered by sender and receiver. */
  private record Totals(long atNanos, List<Connection> connections) {}

  public ConnectionWindow(VirtualNetwork network, Premises premises) {
    List<NodeId> all = premises.machines().stream().map(Machine::id).toList();
    this.network = network;
    this.premises = premises;
    this.machines = all.size() <= MAX_MACHINES ? all : List.of();
    this.older = new Totals(0, List.of());
    this.newer = older;
  }

  @Override
  public long nextNanos() {
    return newer.atNanos() + STEP_NANOS;
  }

  @Override
  public void look(long atNanos) {
    older = newer;
    newer = new Totals(atNanos, totals());
  }

  /** The length of the window, which ends now. */
  public long windowNanos() {
    return premises.nowNanos() - older.atNanos();
  }

  /** Ordered by sender and receiver; empty for more than {@value #MAX_MACHINES} machines. */
  public List<Connection> now() {
    List<Connection> earlier = older.connections();
    List<Connection> recent = new ArrayList<>();
    // A link that has been used stays, so the earlier list is a subsequence of the current one.
    int next = 0;
    for (Connection total : totals()) {
      boolean wasUsed =
          next < earlier.size()
              && earlier.get(next).from().equals(total.from())
              && earlier.get(next).to().equals(total.to());
      recent.add(wasUsed ? total.minus(earlier.get(next++)) : total);
    }
    return recent;
  }

  private List<Connection> totals() {
    List<Connection> totals = new ArrayList<>();
    for (NodeId from : machines) {
      for (NodeId to : machines) {
        LinkCounters link = from.equals(to) ? null : network.countersIfUsed(from, to);
        if (link != null) {
          long lostPackets = link.lostPackets() + link.cutPackets() + link.tailDroppedPackets();
          totals.add(
              new Connection(
                  from, to, link.receivedMessages(), link.droppedMessages(), lostPackets));
        }
      }
    }
    return totals;
  }

  @Override
  public long estimatedBytes() {
    return 52L * (older.connections().size() + newer.connections().size());
  }
}

package dev.skew.system.store;

import dev.skew.rehearse.meter.Meter;
import dev.skew.world.clock.VectorClock;
import dev.skew.world.quorum.KeyedRow;
import dev.skew.world.quorum.StoreNode;
import dev.skew.world.topology.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Meters for the vector clock of each node, merged from the rows that it holds. */
final class VectorClockMeters {

  /**
   * The largest growth of an entry per second that the playbook's inspector does not call a jump.
   */
  static final long JUMP_THRESHOLD = 1_000;

  private VectorClockMeters() {}

  /**
   * The largest number of one node's events that another node is missing, over the keys that it
   * stores.
   */
  static Meter gaps(StoreObservation store) {
    return StoreMeters.sampled(atNanos -> maxGap(store), Math::max, 1);
  }

  private static long maxGap(StoreObservation store) {
    Map<String, VectorClock> known = new HashMap<>(); // never iterated
    for (NodeId member : store.members()) {
      clocks(store, member).forEach((key, clock) -> known.merge(key, clock, VectorClock::merge));
    }
    long max = 0;
    for (NodeId member : store.members()) {
      VectorClock own = VectorClock.EMPTY;
      VectorClock all = VectorClock.EMPTY;
      for (Map.Entry<String, VectorClock> each : clocks(store, member).entrySet()) {
        own = own.merge(each.getValue());
        all = all.merge(known.getOrDefault(each.getKey(), VectorClock.EMPTY));
      }
      for (int i = 0; i < all.size(); i++) {
        max = Math.max(max, all.counterAt(i) - own.get(all.actorAt(i)));
      }
    }
    return max;
  }

  /** Counts how often an entry grew by more than {@link #JUMP_THRESHOLD} in one second. */
  static Meter jumps(StoreObservation store) {
    Map<NodeId, VectorClock> before = new TreeMap<>();
    return StoreMeters.sampled(atNanos -> newJumps(store, before), Long::sum, 1);
  }

  private static long newJumps(StoreObservation store, Map<NodeId, VectorClock> before) {
    long jumps = 0;
    for (NodeId member : store.members()) {
      VectorClock now =
          clocks(store, member).values().stream().reduce(VectorClock.EMPTY, VectorClock::merge);
      VectorClock previous = before.put(member, now);
      for (int i = 0; previous != null && i < now.size(); i++) {
        jumps += now.counterAt(i) - previous.get(now.actorAt(i)) > JUMP_THRESHOLD ? 1 : 0;
      }
    }
    return jumps;
  }

  /** The causal contexts of a node's rows; empty if it is down. */
  private static Map<String, VectorClock> clocks(StoreObservation store, NodeId member) {
    Map<String, VectorClock> clocks = new TreeMap<>();
    StoreNode node = store.node(member);
    if (node != null) {
      for (KeyedRow keyed : node.rows()) {
        VectorClock clock = keyed.row().clock();
        if (!clock.isEmpty()) {
          clocks.put(keyed.key(), clock);
        }
      }
    }
    return clocks;
  }
}

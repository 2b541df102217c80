package dev.skew.rehearse.meter;

import dev.skew.kernel.SimTime;
import dev.skew.world.topology.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Follows who lied, who was accused of it, and how long it took to be rid of whom. */
public final class LieWatch {

  private final Set<NodeId> liars = new HashSet<>(); // never iterated
  private final Map<NodeId, Long> seenNanos = new LinkedHashMap<>();
  private final Map<NodeId, Long> quarantineNanos = new HashMap<>(); // never iterated
  private final Set<NodeId> quarantined = new HashSet<>(); // never iterated
  private long accusations;
  private long falseAccusations;

  public void onLie(NodeId node) {
    liars.add(node);
  }

  public void onQuarantined(long atNanos, NodeId node) {
    quarantined.add(node);
    quarantineNanos.putIfAbsent(node, atNanos);
  }

  public void onReleased(NodeId node) {
    quarantined.remove(node);
  }

  /** Proof counts as seeing the lie: a false digest contradicts nobody but its own message. */
  public void onAccused(long atNanos, NodeId peer) {
    onSeen(atNanos, peer);
    accusations++;
    falseAccusations += liars.contains(peer) ? 0 : 1;
  }

  public void onSeen(long atNanos, NodeId peer) {
    if (liars.contains(peer)) {
      seenNanos.putIfAbsent(peer, atNanos);
    }
  }

  public long accusations() {
    return accusations;
  }

  /** Accusations of nodes that had told no lie so far. */
  public long falseAccusations() {
    return falseAccusations;
  }

  public int quarantined() {
    return quarantined.size();
  }

  public boolean isQuarantined(NodeId node) {
    return quarantined.contains(node);
  }

  /** How many are in quarantine that have told no lie so far. */
  public int wronglyQuarantined() {
    return (int) quarantined.stream().filter(node -> !liars.contains(node)).count();
  }

  /**
   * The longest time from when a lie of a node was first seen, as answers that contradict each
   * other or as proof, to its quarantine, in seconds; infinite while a liar that was seen is not in
   * quarantine.
   */
  public double quarantineSeconds() {
    double longest = 0;
    for (Map.Entry<NodeId, Long> seen : seenNanos.entrySet()) {
      Long end = quarantineNanos.get(seen.getKey());
      double seconds =
          end == null
              ? Double.POSITIVE_INFINITY
              : Math.max(0, (double) (end - seen.getValue()) / SimTime.SECOND);
      longest = Math.max(longest, seconds);
    }
    return longest;
  }
}

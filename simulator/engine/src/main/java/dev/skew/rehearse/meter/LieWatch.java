package dev.skew.rehearse.meter;

import dev.skew.kernel.SimTime;
import dev.skew.world.topology.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Tracks Byzantine nodes, accusations against nodes, and the time to quarantine. */
public final class LieWatch {

  private final Set<NodeId> byzantineNodes = new HashSet<>(); // never iterated
  private final Map<NodeId, Long> detectedNanos = new LinkedHashMap<>();
  private final Map<NodeId, Long> quarantineNanos = new HashMap<>(); // never iterated
  private final Set<NodeId> quarantined = new HashSet<>(); // never iterated
  private long accusations;
  private long falseAccusations;

  public void onLie(NodeId node) {
    byzantineNodes.add(node);
  }

  public void onQuarantined(long atNanos, NodeId node) {
    quarantined.add(node);
    quarantineNanos.putIfAbsent(node, atNanos);
  }

  public void onReleased(NodeId node) {
    quarantined.remove(node);
  }

  /**
   * Records an accusation. It also counts as detection, because a forged digest contradicts only
   * its own message.
   */
  public void onAccused(long atNanos, NodeId peer) {
    onSeen(atNanos, peer);
    accusations++;
    falseAccusations += byzantineNodes.contains(peer) ? 0 : 1;
  }

  public void onSeen(long atNanos, NodeId peer) {
    if (byzantineNodes.contains(peer)) {
      detectedNanos.putIfAbsent(peer, atNanos);
    }
  }

  public long accusations() {
    return accusations;
  }

  /** The number of accusations against nodes that had not misbehaved. */
  public long falseAccusations() {
    return falseAccusations;
  }

  public int quarantined() {
    return quarantined.size();
  }

  public boolean isQuarantined(NodeId node) {
    return quarantined.contains(node);
  }

  /** The number of quarantined nodes that have not misbehaved. */
  public int wronglyQuarantined() {
    return (int) quarantined.stream().filter(node -> !byzantineNodes.contains(node)).count();
  }

  /**
   * The longest time in seconds from the first detection of a Byzantine node, by contradictory
   * responses or by proof, to its quarantine; infinite while a detected node is not quarantined.
   */
  public double quarantineSeconds() {
    return quarantineSecondsSince(0);
  }

  /** The longest wait for a quarantine, without the nodes quarantined before a time. */
  public double quarantineSecondsSince(long fromNanos) {
    double longest = 0;
    for (Map.Entry<NodeId, Long> detected : detectedNanos.entrySet()) {
      Long end = quarantineNanos.get(detected.getKey());
      if (end != null && end < fromNanos) {
        continue;
      }
      double seconds =
          end == null
              ? Double.POSITIVE_INFINITY
              : Math.max(0, (double) (end - detected.getValue()) / SimTime.SECOND);
      longest = Math.max(longest, seconds);
    }
    return longest;
  }
}

package dev.skew.system.kubernetes.control;

import dev.skew.kernel.SimTime;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.ObjectStore;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides which lost nodes have their pods evicted. The loss of many nodes is more likely a fault
 * of the network, so each zone proceeds slowly or not at all.
 */
final class EvictionLimiter {

  private static final long INTERVAL_NANOS = 10 * SimTime.SECOND;
  private static final long SLOW_INTERVAL_NANOS = 100 * SimTime.SECOND;
  private static final double UNHEALTHY_SHARE = 0.55;
  private static final int LARGE_ZONE = 50;

  private final ObjectStore store;
  private final Set<Node> admitted = new LinkedHashSet<>();

  /** When each zone last admitted a node. */
  private final Map<String, Long> lastNanos = new TreeMap<>();

  EvictionLimiter(ObjectStore store) {
    this.store = store;
  }

  /** The nodes to evict from by now. If no node is ready, evictions are cancelled. */
  Set<Node> admit(List<Node> nodes) {
    admitted.removeIf(node -> !node.exists() || node.is(Condition.READY));
    long lost = nodes.stream().filter(node -> !node.is(Condition.READY)).count();
    if (lost == nodes.size()) {
      admitted.clear();
    } else if (lost > admitted.size()) {
      nodes.stream()
          .collect(
              Collectors.groupingBy(
                  node -> node.labels().getOrDefault(Node.ZONE, ""),
                  TreeMap::new,
                  Collectors.toList()))
          .forEach(this::admitOne);
    }
    return Collections.unmodifiableSet(admitted);
  }

  private void admitOne(String zone, List<Node> nodes) {
    List<Node> lost = nodes.stream().filter(node -> !node.is(Condition.READY)).toList();
    boolean isPartlyLost =
        lost.size() > 2
            && lost.size() >= UNHEALTHY_SHARE * nodes.size()
            && lost.size() < nodes.size();
    Optional<Node> next = lost.stream().filter(node -> !admitted.contains(node)).findFirst();
    if (next.isEmpty() || (isPartlyLost && nodes.size() <= LARGE_ZONE)) {
      return;
    }
    Long last = lastNanos.get(zone);
    if (last == null
        || store.hasPassed(last + (isPartlyLost ? SLOW_INTERVAL_NANOS : INTERVAL_NANOS))) {
      lastNanos.put(zone, store.nowNanos());
      admitted.add(next.get());
    }
  }
}

package dev.skew.system.etcd.server;

import dev.skew.world.topology.NodeId;
import dev.skew.world.version.Version;
import java.util.HashMap;
import java.util.Map;

/**
 * The replicated member state besides the Raft configuration. Raft addresses nodes, so a generation
 * distinguishes a node that was removed and added again.
 *
 * @param generations removals by node; never iterated
 * @param published the versions of the members that have started; never iterated
 */
public record Roster(Map<NodeId, Integer> generations, Map<NodeId, Version> published) {

  static final Roster EMPTY = new Roster(Map.of(), Map.of());

  public int generation(NodeId node) {
    return generations.isEmpty() ? 0 : generations.getOrDefault(node, 0);
  }

  Roster without(NodeId node) {
    Map<NodeId, Integer> counts = new HashMap<>(generations);
    Map<NodeId, Version> started = new HashMap<>(published);
    counts.merge(node, 1, Integer::sum);
    started.remove(node);
    return new Roster(counts, started);
  }

  Roster withPublished(NodeId node, Version version) {
    Map<NodeId, Version> started = new HashMap<>(published);
    started.put(node, version);
    return new Roster(generations, started);
  }
}

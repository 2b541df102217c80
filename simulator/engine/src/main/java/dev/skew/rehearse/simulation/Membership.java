package dev.skew.rehearse.simulation;

import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Which nodes are outside their group or cordoned, and so skipped by load balancers. */
final class Membership {

  private final Set<NodeId> nonMembers = new TreeSet<>();
  private Set<NodeId> cordoned = Set.of(); // never iterated

  void cordon(Set<NodeId> nodes) {
    cordoned = Set.copyOf(nodes);
  }

  Set<NodeId> cordoned() {
    return cordoned;
  }

  void add(NodeId node) {
    nonMembers.remove(node);
  }

  void remove(NodeId node) {
    nonMembers.add(node);
  }

  boolean isOutside(NodeId node) {
    return nonMembers.contains(node);
  }

  List<NodeId> balanced(List<NodeId> nodes) {
    if (cordoned.isEmpty() && nonMembers.isEmpty()) {
      return nodes;
    }
    List<NodeId> eligible =
        nodes.stream()
            .filter(node -> !cordoned.contains(node) && !nonMembers.contains(node))
            .toList();
    return eligible.isEmpty() ? nodes : eligible;
  }
}

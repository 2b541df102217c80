package dev.skew.rehearse.incident.draft;

import java.util.Collections;
import java.util.List;

/**
 * The nodes that a clause refers to.
 *
 * @param group their role
 * @param nodes names, or one selector such as {@code leader}
 * @param peers the other end of a link; empty for all other nodes
 * @param isStated whether the row specifies the nodes
 */
record ClauseTarget(String group, List<String> nodes, List<String> peers, boolean isStated) {

  static ClauseTarget stated(String group, List<String> nodes) {
    return new ClauseTarget(group, nodes, List.of(), /* isStated= */ true);
  }

  static ClauseTarget assumed(String group, List<String> nodes) {
    return new ClauseTarget(group, nodes, List.of(), /* isStated= */ false);
  }

  String selector() {
    return String.join(",", nodes);
  }

  /** Whether both can mean the same nodes. */
  boolean overlaps(ClauseTarget other) {
    if (!isStated || !other.isStated) {
      return true;
    }
    return group.equals(other.group)
        && (!isNamed()
            || !other.isNamed()
            || !Collections.disjoint(nodes, other.nodes)
            || !Collections.disjoint(nodes, other.peers));
  }

  /** Whether both are of one system, and can mean the same nodes. */
  boolean mayBe(ClauseTarget other) {
    return group.equals(other.group) && other.overlaps(this);
  }

  /** Whether both certainly have a node in common. */
  boolean shares(ClauseTarget other) {
    return isIdentified() && other.isIdentified() && !Collections.disjoint(nodes, other.nodes);
  }

  /** Whether the row says which servers it means. */
  boolean isIdentified() {
    return isStated && isNamed();
  }

  /** Whether it has names, and no selector. */
  boolean isNamed() {
    return nodes.stream().allMatch(node -> DraftInventory.groupOf(node).equals(group));
  }
}

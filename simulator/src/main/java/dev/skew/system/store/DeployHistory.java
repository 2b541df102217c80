package dev.skew.system.store;

import dev.skew.world.topology.NodeId;
import dev.skew.world.version.DeployPlan.Change;
import dev.skew.world.version.Revision;
import dev.skew.world.version.Version;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What deploys want of nodes and what they replace: what a rollback brings back, on the last
 * deploy's nodes and on no others.
 */
final class DeployHistory {

  private final Map<NodeId, Version> before = new HashMap<>(); // never iterated
  private final Map<NodeId, Revision> underWay = new HashMap<>(); // in no order that matters
  private int deploys;

  /**
   * Begins a deploy that takes the place of those under way on its nodes. A rollback returns to
   * what these wanted, whether they had come to a node or not, as {@code kubectl rollout undo}
   * does.
   *
   * @return the deploy's number
   */
  int deployBegins(List<Change> aims, DeployTargets stores) {
    deploys++;
    before.keySet().retainAll(underWay.keySet());
    for (Change aim : aims) {
      Revision replaced = underWay.put(aim.node(), new Revision(deploys, aim.to()));
      if (replaced == null) {
        before.put(aim.node(), stores.installed(aim.node()));
      } else if (!replaced.version().equals(aim.to())) { // else the same deploy, once more
        before.put(aim.node(), replaced.version());
      }
    }
    return deploys;
  }

  void deployEnds(int number) {
    underWay.values().removeIf(revision -> revision.deploy() == number);
  }

  /** Whether a deploy that is not over wants a version of a node. */
  boolean isUnderWay(NodeId node) {
    return underWay.containsKey(node);
  }

  Optional<Version> before(NodeId node) {
    return Optional.ofNullable(before.get(node));
  }
}

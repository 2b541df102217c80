package dev.skew.system.store;

import static dev.skew.kernel.Checks.check;

import dev.skew.world.topology.NodeId;
import dev.skew.world.version.DeployPlan.Change;
import dev.skew.world.version.Revision;
import dev.skew.world.version.Version;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Records the target and previous versions of deploys, so that a rollback restores only the nodes
 * of the last deploy.
 */
final class DeployHistory {

  private final Map<NodeId, Version> previousVersions = new HashMap<>(); // never iterated
  private final Map<NodeId, Revision> inProgress = new HashMap<>(); // order does not matter
  private int deploys;

  /**
   * Starts a deploy that replaces those in progress on its nodes. A rollback returns to their
   * target versions, even on nodes that they had not reached, as {@code kubectl rollout undo} does.
   *
   * @return the deploy's number
   */
  int startDeploy(List<Change> changes, DeployTargets stores) {
    deploys++;
    previousVersions.keySet().retainAll(inProgress.keySet());
    for (Change change : changes) {
      Revision replaced = inProgress.put(change.node(), new Revision(deploys, change.to()));
      check(
          replaced == null || replaced.deploy() < deploys,
          "deploy %d changes a node twice",
          deploys);
      if (replaced == null) {
        previousVersions.put(change.node(), stores.installed(change.node()));
      } else if (!replaced
          .version()
          .equals(change.to())) { // otherwise the same deploy was repeated
        previousVersions.put(change.node(), replaced.version());
      }
    }
    return deploys;
  }

  void endDeploy(int number) {
    inProgress.values().removeIf(revision -> revision.deploy() == number);
  }

  /** Whether a deploy in progress includes the node. */
  boolean isInProgress(NodeId node) {
    return inProgress.containsKey(node);
  }

  Optional<Version> previousVersion(NodeId node) {
    return Optional.ofNullable(previousVersions.get(node));
  }
}

package dev.skew.world.version;

import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * The order in which nodes are upgraded; each step starts once all nodes of the previous one are up
 * again.
 *
 * @param steps non-empty and without common nodes
 */
public record DeployPlan(List<Step> steps) {

  public DeployPlan {
    steps = List.copyOf(steps);
  }

  /** A node and its target version. */
  public record Change(NodeId node, Version to) {}

  /** Nodes that are restarted together. */
  public record Step(List<Change> changes) {

    public Step {
      changes = List.copyOf(changes);
      if (changes.isEmpty()) {
        throw new IllegalArgumentException("a step must change a node");
      }
    }
  }

  /** Restarts all nodes together. */
  public static DeployPlan atOnce(List<Change> changes) {
    return new DeployPlan(changes.isEmpty() ? List.of() : List.of(new Step(changes)));
  }

  /**
   * Restarts the canaries together, then the other nodes one at a time (Cassandra's rolling
   * restart; {@code maxUnavailable: 1}).
   *
   * @param canaries the number of nodes from the front of the list that go first; 0 for none
   */
  public static DeployPlan canary(List<Change> changes, int canaries) {
    List<Step> steps = new ArrayList<>();
    int first = Math.min(canaries, changes.size());
    if (first > 0) {
      steps.add(new Step(changes.subList(0, first)));
    }
    for (Change change : changes.subList(first, changes.size())) {
      steps.add(new Step(List.of(change)));
    }
    return new DeployPlan(steps);
  }
}

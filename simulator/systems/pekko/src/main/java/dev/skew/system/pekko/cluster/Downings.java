package dev.skew.system.pekko.cluster;

import dev.skew.system.pekko.api.Membership;
import dev.skew.world.host.DamageEvent;
import dev.skew.world.topology.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Traces a split brain back to the operator who has downed a member that was still alive. */
public final class Downings {

  private final PekkoDeployment deployment;
  private final Set<Long> downedUids = new HashSet<>(); // never iterated
  private final Map<NodeId, DamageEvent> damage = new TreeMap<>();

  Downings(PekkoDeployment deployment) {
    this.deployment = deployment;
  }

  /**
   * An operator downs a member.
   *
   * @param view of the node that has received the request
   */
  public void onDown(NodeId member, Membership view) {
    view.members().stream()
        .filter(each -> each.node().equals(member.name()))
        .forEach(each -> downedUids.add(each.uid()));
  }

  /** Two running nodes have an actor that only one may have. */
  void onSplitBrain(List<NodeId> nodes, String violation) {
    for (NodeId node : nodes) {
      if (downedUids.contains(deployment.running(node).orElseThrow().membership().selfUid())) {
        damage.putIfAbsent(
            node,
            new DamageEvent(
                node.name(),
                "caused a split brain by downing the live member",
                violation,
                /* isSimulated= */ true,
                /* isSerious= */ true));
      }
    }
  }

  List<DamageEvent> damage() {
    return List.copyOf(damage.values());
  }
}

package dev.skew.system.pekko.cluster;

import dev.skew.world.topology.NodeId;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Each side of a partition has a leader. The selector means the one that most nodes follow. */
final class ClusterLeader {

  private ClusterLeader() {}

  static Optional<NodeId> of(PekkoDeployment deployment) {
    List<String> named =
        deployment.members().stream()
            .flatMap(node -> deployment.running(node).stream())
            .flatMap(server -> server.membership().leader().stream())
            .toList();
    Comparator<NodeId> byFollowers =
        Comparator.comparingInt(node -> Collections.frequency(named, node.name()));
    return deployment.members().stream()
        .filter(node -> named.contains(node.name()) && deployment.running(node).isPresent())
        .min(byFollowers.reversed().thenComparing(Comparator.naturalOrder()));
  }
}

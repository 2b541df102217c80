package dev.skew.system.pekko.api;

import java.util.List;
import java.util.Optional;

/**
 * A team's own rule about all nodes at once. Each run creates one instance with the constructor
 * that has no parameters, so the instance can remember earlier states.
 */
public interface ClusterInvariant {

  /**
   * Called whenever the state of a node has changed.
   *
   * @param nodes the nodes whose process is running, without paused and stopped ones
   * @return a sentence that describes the violation; empty if the rule holds
   */
  Optional<String> check(List<NodeState> nodes);
}

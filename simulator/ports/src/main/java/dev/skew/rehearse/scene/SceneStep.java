package dev.skew.rehearse.scene;

import dev.skew.world.network.TouchedLink;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One input that a server has handled, and its group immediately afterwards.
 *
 * @param sender empty for a local input, and if the link has been cut since the message was sent
 * @param links the links of the group's servers that faults affect
 */
public record SceneStep(
    NodeId node,
    Optional<NodeId> sender,
    Mechanism.Topic topic,
    String sentence,
    Scene scene,
    Map<NodeId, Internals> internals,
    List<TouchedLink> links) {

  public long atNanos() {
    return scene.atNanos();
  }
}

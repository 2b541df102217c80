package dev.skew.rehearse.placement;

import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The deployment of a system that runs the servers of others on its machines. */
public interface Placement {
  /** The instances that receive the traffic of a program. */
  List<NodeId> endpoints(String program);

  /** An address that refuses connections, as a program without endpoints does. */
  NodeId closedAddress(String program);

  /** The current tag of a program, if a rollout keeps enough of its instances ready. */
  default Optional<String> tagIfSeamless(String program) {
    return Optional.empty();
  }

  /** The tag with which a new instance of a program would start. */
  Optional<String> tagOf(String program);

  /** The value of a variable with which a new instance of a program would start. */
  Optional<String> variableOf(String program, String name);

  /**
   * Rolls out a release of a program.
   *
   * @param tag null for the one that the run began with
   */
  void setRelease(String program, @Nullable String tag);

  /**
   * Rolls out an environment variable.
   *
   * @param value null for the one that the run began with
   */
  void setVariable(String program, String name, @Nullable String value);
}

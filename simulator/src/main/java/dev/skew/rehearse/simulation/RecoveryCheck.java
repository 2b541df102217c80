package dev.skew.rehearse.simulation;

import dev.skew.world.fault.Fault;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Reports why a system in a drill has not recovered. Shared code already checks client requests,
 * stopped servers, clocks and active faults. A system without a check is evaluated by its {@code
 * HealthCheck}. A check must not change the run.
 */
public interface RecoveryCheck {

  /** The current problems. Called once a second, from the first fault on. */
  List<RecoveryProblem> problems(long atNanos);

  /** Whether the system depends on a node; false for a removed member or a spare. */
  default boolean isInService(NodeId node) {
    return true;
  }

  /** Whether {@link #problems} shows all effects of a fault, so that it may stay active. */
  default boolean covers(Fault fault) {
    return false;
  }

  /** Whether a server must restart to forget the timestamps that it took from a wrong clock. */
  default boolean remembersWrongTime() {
    return false;
  }

  /** Committed writes that are gone, including those that later writes hide from the checkers. */
  default long lostWrites() {
    return 0;
  }

  /** How many writes may have existed only on failed servers, so that no repair could keep them. */
  default long unrecoverableWrites() {
    return 0;
  }

  /** Creates the checks of a system. Found by {@link java.util.ServiceLoader}. */
  interface Provider {

    /** A new check, or empty for another system's deployment. Called before the run starts. */
    Optional<RecoveryCheck> of(Deployment deployment, Cluster cluster);
  }
}

package dev.skew.rehearse.meter;

import dev.skew.world.topology.NodeId;
import java.util.function.IntSupplier;

/** An external check of whether a system has recovered, used for recovery times and drills. */
public interface HealthCheck {

  /** Whether all live members agree on a leader, if the system needs one. */
  default boolean hasLeader() {
    return true;
  }

  /** Whether all live replicas hold the same data. */
  default boolean isConverged() {
    return true;
  }

  /** Whether all other system-specific conditions hold. */
  default boolean isHealthy(long atNanos) {
    return true;
  }

  /** Whether a live node is not expected to acknowledge writes. */
  default boolean isExcused(NodeId node) {
    return false;
  }

  /** A new counter of keys or replicas that differ persistently, to be read once a second. */
  default IntSupplier watchDivergence() {
    return () -> 0;
  }

  /** How many software versions are running. */
  default int versions() {
    return 1;
  }

  /** Estimated heap usage of its recorded data. */
  default long estimatedBytes() {
    return 0;
  }
}

package dev.skew.rehearse.meter;

import dev.skew.world.topology.NodeId;
import java.util.function.IntSupplier;

/** Whether a system has recovered, seen from outside. Recovery times and drills depend on it. */
public interface HealthCheck {

  /** Whether all live members agree on a leader, if the system needs one. */
  default boolean hasLeader() {
    return true;
  }

  /** Whether all live replicas hold the same data. */
  default boolean isConverged() {
    return true;
  }

  /** Whether everything else is in order. */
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

  /** Estimated heap of what it has recorded. */
  default long estimatedBytes() {
    return 0;
  }
}

package dev.skew.system.store;

import dev.skew.world.fault.Fault;
import dev.skew.world.fault.Quantities;
import java.time.Duration;

/** Faults of compaction, and the maintenance commands of {@code nodetool}. */
sealed interface StorageFault extends Fault {

  /**
   * A setting that slows compaction down. It survives restarts, unless the store is like Cassandra.
   */
  sealed interface Restriction extends StorageFault {}

  /** {@code nodetool setcompactionthroughput}; of several, the lowest applies. */
  record ThrottleCompaction(long bytesPerSecond) implements Restriction {

    public ThrottleCompaction {
      if (bytesPerSecond < 1) {
        throw new IllegalArgumentException(
            "throughput must be at least 1B; use chaos store disable-compaction to stop compaction");
      }
    }
  }

  /** {@code nodetool disableautocompaction}. */
  record DisableCompaction() implements Restriction {}

  /** An operator action. */
  sealed interface Maintenance extends StorageFault {

    @Override
    default boolean isRemedy() {
      return true;
    }
  }

  /** Ends all restrictions. */
  record ResumeCompaction() implements Maintenance {}

  /** {@code nodetool flush}. */
  record Flush() implements Maintenance {}

  /** {@code nodetool compact}. */
  record Compact(String keyspace) implements Maintenance {}

  /** {@code nodetool repair --full}. */
  record Repair(String keyspace, boolean isPrimaryOnly) implements Maintenance {}

  /** Deletes the data of a stopped node. */
  record Wipe() implements Maintenance {}

  /** {@code nodetool enableautocompaction}. */
  record EnableCompaction() implements Maintenance {}

  /** Replaces the configured throughput and any throttle; 0 for no limit. */
  record SetThroughput(long bytesPerSecond) implements Maintenance {}

  /** {@code nodetool enablehandoff} or {@code disablehandoff}. */
  record Handoff(boolean isEnabled) implements Maintenance {}

  /** {@code nodetool settimeout}. */
  record SetTimeout(boolean isWrite, Duration timeout) implements Maintenance {
    public SetTimeout {
      if (timeout.toMillis() < 1 || timeout.toHours() >= 1) {
        throw new IllegalArgumentException(
            "timeout must be at least 1ms and less than 1h, got " + Quantities.duration(timeout));
      }
    }
  }

  /** {@code nodetool removenode}. */
  record Remove() implements Maintenance {}

  /** {@code nodetool rebuild}. */
  record Rebuild() implements Maintenance {}

  /** {@code nodetool drain}. */
  record Drain() implements Maintenance {}

  /** The node gets an empty volume when it next starts. */
  record DeleteVolume() implements Maintenance {}
}

package dev.skew.system.store;

import dev.skew.world.fault.Fault;
import dev.skew.world.fault.Quantities;
import java.time.Duration;

/** The maintenance commands of {@code nodetool}. */
sealed interface StorageAction extends Fault {

  @Override
  default boolean isRemedy() {
    return true;
  }

  /** Ends all restrictions. */
  record ResumeCompaction() implements StorageAction {}

  /** {@code nodetool flush}. */
  record Flush() implements StorageAction {}

  /** {@code nodetool compact}. */
  record Compact(String keyspace) implements StorageAction {}

  /** {@code nodetool repair --full}. */
  record Repair(String keyspace, boolean isPrimaryOnly) implements StorageAction {}

  /** Deletes the data of a stopped node. */
  record Wipe() implements StorageAction {

    @Override
    public boolean erasesData() {
      return true;
    }
  }

  /** {@code nodetool enableautocompaction}. */
  record EnableCompaction() implements StorageAction {}

  /** Replaces the configured throughput and any throttle; 0 for no limit. */
  record SetThroughput(long bytesPerSecond) implements StorageAction {}

  /** {@code nodetool enablehandoff} or {@code disablehandoff}. */
  record Handoff(boolean isEnabled) implements StorageAction {}

  /** {@code nodetool settimeout}. */
  record SetTimeout(boolean isWrite, Duration timeout) implements StorageAction {
    public SetTimeout {
      if (timeout.toMillis() < 1 || timeout.toHours() >= 1) {
        throw new IllegalArgumentException(
            "timeout must be at least 1ms and less than 1h, got " + Quantities.duration(timeout));
      }
    }
  }

  /** {@code nodetool removenode}. */
  record Remove() implements StorageAction {}

  /** {@code nodetool rebuild}. */
  record Rebuild() implements StorageAction {}

  /** {@code nodetool drain}. */
  record Drain() implements StorageAction {}

  /** The node gets an empty volume when it next starts. */
  record DeleteVolume() implements StorageAction {

    @Override
    public boolean erasesData() {
      return true;
    }
  }
}

package dev.skew.world.quorum;

import dev.skew.kernel.TraceFields;
import dev.skew.world.topology.NodeId;

/** Events of a node's storage engine. */
public sealed interface StorageEvent extends StoreEvent.OfMaintenance {

  /** A memtable has become an SSTable. */
  record Flushed(NodeId node, String keyspace, long bytes) implements StorageEvent {

    @Override
    public String kind() {
      return "memtable-flushed";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name()).put("keyspace", keyspace).put("bytes", bytes);
    }
  }

  /** SSTables were merged into at most one. */
  record Compacted(
      NodeId node,
      String keyspace,
      int sstables,
      long inputBytes,
      long outputBytes,
      int purgedTombstones)
      implements StorageEvent {

    @Override
    public String kind() {
      return "sstables-compacted";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name()).put("keyspace", keyspace).put("sstables", sstables);
      fields.put("input-bytes", inputBytes).put("output-bytes", outputBytes);
      fields.put("purged-tombstones", purgedTombstones);
    }
  }

  /** The compaction settings of a running node have changed. */
  record CompactionConfigured(NodeId node, boolean isAutomatic, long bytesPerSecond)
      implements StorageEvent {

    @Override
    public String kind() {
      return "compaction-configured";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name()).put("automatic", isAutomatic);
      fields.put("bytes-per-second", bytesPerSecond);
    }
  }

  /**
   * An SSTable could not be written.
   *
   * @param task {@code flush} or {@code compaction}
   */
  record OutOfSpace(NodeId node, String task) implements StorageEvent {

    @Override
    public String kind() {
      return "sstable-write-failed";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name()).put("task", task);
    }
  }

  /** A tombstone has passed its grace period, so reads and Merkle trees no longer include it. */
  record TombstoneExpired(NodeId node, KeyedRow tombstone) implements StorageEvent {

    @Override
    public String kind() {
      return "tombstone-expired";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name()).put("key", tombstone.key());
    }
  }
}

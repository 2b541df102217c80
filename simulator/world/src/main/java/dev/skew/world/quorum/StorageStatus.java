package dev.skew.world.quorum;

import java.util.List;

/**
 * A snapshot of a node's storage.
 *
 * @param tables the tables, in the order of the keyspaces; empty if the storage engine is disabled
 * @param hintBytes size of the hints on disk
 * @param heapBytes memory of memtables, indexes and caches
 * @param activeReads reads that are visiting SSTables
 * @param pendingReads reads that wait for a thread
 * @param blockedWrites writes that wait for memtable space
 */
public record StorageStatus(
    List<Table> tables,
    long hintBytes,
    long heapBytes,
    boolean isFlushing,
    boolean isCompacting,
    int activeReads,
    int pendingReads,
    int blockedWrites) {

  /**
   * The one table of a keyspace.
   *
   * @param totalBytes the live SSTables and the output of a running compaction
   * @param expiredTombstones tombstones past their grace period that compaction has yet to purge
   */
  public record Table(
      String keyspace,
      int sstables,
      long liveBytes,
      long totalBytes,
      long memtableBytes,
      int maxPartitionBytes,
      int expiredTombstones,
      int pendingCompactions) {}
}

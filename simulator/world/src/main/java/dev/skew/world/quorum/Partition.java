package dev.skew.world.quorum;

import org.jspecify.annotations.Nullable;

/** Where the versions of one key are stored. The row itself is in the {@link RowTable}. */
final class Partition {

  final String key;
  final int keyspace;

  /** Counts the writes of the key, to identify the newest fragment. */
  long sequence;

  int bytes;
  boolean isTombstone;
  boolean isInMemtable;

  /** The SSTables that hold a version, and how many of these versions are tombstones. */
  int sstables;

  int tombstones;

  /** The SSTables for which the key cache has the position of the key. */
  int cachedPositions;

  /** A tombstone past its grace period that compaction has yet to purge. */
  @Nullable Row expired;

  Partition(String key, int keyspace) {
    this.key = key;
    this.keyspace = keyspace;
  }

  /** One version of a partition in an SSTable. */
  record Fragment(Partition partition, long sequence, int bytes, boolean isTombstone) {

    boolean isNewest() {
      return sequence == partition.sequence;
    }
  }

  Fragment newest() {
    return new Fragment(this, sequence, bytes, isTombstone);
  }
}

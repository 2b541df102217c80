package dev.skew.system.etcd.server;

import dev.skew.world.raft.Snapshot;

/**
 * The file {@code member/snap/db}. It grows with the pages in use, and only a defrag shrinks it.
 */
final class DatabaseFile {

  private long bytes;
  private long index;

  long bytes() {
    return bytes;
  }

  /** Whether the file already reflects a log entry, as it does for those replayed at a start. */
  boolean contains(long entryIndex) {
    return entryIndex <= index;
  }

  void onApplied(long entryIndex, long inUseBytes) {
    index = entryIndex;
    bytes = Math.max(bytes, inUseBytes + KvStore.PAGE_BYTES);
  }

  void shrinkTo(long inUseBytes) {
    bytes = inUseBytes + KvStore.PAGE_BYTES;
  }

  void replaceWith(Snapshot snapshot) {
    index = snapshot.index();
    bytes = EtcdImage.of(snapshot).sizeBytes();
  }
}

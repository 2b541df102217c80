package dev.skew.system.etcd.server;

import dev.skew.world.raft.Snapshot;
import java.util.Map;

/**
 * An immutable snapshot of an etcd member's state machine.
 *
 * @param store must not be modified
 * @param leaseTtls nanoseconds by lease ID
 * @param sizeBytes the size of the database file, including its free pages
 */
public record EtcdImage(KvStore store, Map<Long, Long> leaseTtls, long sizeBytes)
    implements Snapshot.Image {

  /** A database without free pages other than the one that every commit needs. */
  static EtcdImage packed(KvStore store, Map<Long, Long> leaseTtls) {
    return new EtcdImage(store, leaseTtls, store.inUseBytes() + KvStore.PAGE_BYTES);
  }

  /** The image in a snapshot; an empty one when the cluster has only just been bootstrapped. */
  public static EtcdImage of(Snapshot snapshot) {
    return snapshot.image() instanceof EtcdImage image ? image : packed(new KvStore(0), Map.of());
  }
}

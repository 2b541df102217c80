package dev.skew.system.kubernetes.node;

import dev.skew.kernel.SimTime;
import dev.skew.world.host.Filesystem;
import dev.skew.world.host.OperatingSystem;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/** Reports the pressure of a node, and evicts pods to relieve it. */
final class EvictionManager {
  /** The hard thresholds. */
  static final long MIN_MEMORY_BYTES = 100L << 20;

  private static final double MIN_DISK_FRACTION = 0.10;
  private static final double MIN_IMAGE_DISK_FRACTION = 0.15;
  private static final double MIN_INODE_FRACTION = 0.05;

  /** A condition lasts this long after its threshold was last met. */
  private static final long TRANSITION_NANOS = 5 * SimTime.MINUTE;

  private final Map<String, Long> evictions = new TreeMap<>();
  private long memoryUntilNanos = Long.MIN_VALUE;
  private long diskUntilNanos = Long.MIN_VALUE;

  /** The number of evicted pods, by signal. */
  Map<String, Long> evictions() {
    return Collections.unmodifiableMap(evictions);
  }

  boolean hasMemoryPressure(long nowNanos) {
    return nowNanos < memoryUntilNanos;
  }

  boolean hasDiskPressure(long nowNanos) {
    return nowNanos < diskUntilNanos;
  }

  /** Compares the resources with their thresholds, and evicts at most one pod. */
  void sync(long nowNanos, OperatingSystem host, Collection<PodWorker> pods) {
    long memory = host.memory().availableBytes();
    Filesystem root = host.storage().filesystems().get(0);
    // Images are on the root filesystem, so their higher threshold is met first.
    boolean lacksSpace = root.availableBytes() < MIN_IMAGE_DISK_FRACTION * root.sizeBytes();
    boolean lacksInodes = root.freeInodes() < MIN_INODE_FRACTION * root.inodes();
    memoryUntilNanos = memory < MIN_MEMORY_BYTES ? nowNanos + TRANSITION_NANOS : memoryUntilNanos;
    diskUntilNanos = lacksSpace || lacksInodes ? nowNanos + TRANSITION_NANOS : diskUntilNanos;
    if (memory < MIN_MEMORY_BYTES) {
      evict(
          pods,
          "memory.available",
          "memory. Threshold quantity: 100Mi, available: " + memory / 1024 + "Ki");
    } else if (lacksSpace) {
      boolean isBelowBoth = root.availableBytes() < MIN_DISK_FRACTION * root.sizeBytes();
      double fraction = isBelowBoth ? MIN_DISK_FRACTION : MIN_IMAGE_DISK_FRACTION;
      evict(
          pods,
          isBelowBoth ? "nodefs.available" : "imagefs.available",
          "ephemeral-storage. Threshold quantity: %d, available: %dKi"
              .formatted((long) (fraction * root.sizeBytes()), root.availableBytes() / 1024));
    } else if (lacksInodes) {
      evict(
          pods,
          "nodefs.inodesFree",
          "inodes. Threshold quantity: %d, available: %d"
              .formatted((long) (MIN_INODE_FRACTION * root.inodes()), root.freeInodes()));
    }
  }

  /** The pod that exceeds its memory request the most goes first. */
  private void evict(Collection<PodWorker> pods, String signal, String shortage) {
    pods.stream()
        .filter(PodWorker::isActive)
        .max(
            Comparator.comparing(
                each -> each.memoryBytes() - each.pod().spec().requests().memoryBytes()))
        .ifPresent(
            victim -> {
              evictions.merge(signal, 1L, Long::sum);
              victim.evict("The node was low on resource: " + shortage + ".");
            });
  }
}

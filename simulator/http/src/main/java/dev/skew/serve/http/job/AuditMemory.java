package dev.skew.serve.http.job;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import org.jspecify.annotations.Nullable;

/** Notices an audit that outgrows its estimate, as YAML aliases can make it do. */
final class AuditMemory {

  private static final double FULL_SHARE = 0.8;

  private final Thread worker;
  private final long allocatedAtStart;

  AuditMemory(Thread worker) {
    this.worker = worker;
    this.allocatedAtStart = allocated();
  }

  /**
   * Whether a collection has left the heap nearly full, and this audit may hold more than its
   * share.
   */
  boolean isFillingHeap(long allowedBytes) {
    return allocated() - allocatedAtStart > allowedBytes
        && ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(AuditMemory::isLongLived)
            .anyMatch(pool -> isFull(pool.getUsage()) && isFull(pool.getCollectionUsage()));
  }

  /** The pools of young objects, which are often full, have no thresholds. */
  private static boolean isLongLived(MemoryPoolMXBean pool) {
    return pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported();
  }

  private static boolean isFull(@Nullable MemoryUsage usage) {
    return usage != null && usage.getMax() > 0 && usage.getUsed() > FULL_SHARE * usage.getMax();
  }

  private long allocated() {
    return ManagementFactory.getThreadMXBean() instanceof ThreadMXBean threads
        ? threads.getThreadAllocatedBytes(worker.getId())
        : 0;
  }
}

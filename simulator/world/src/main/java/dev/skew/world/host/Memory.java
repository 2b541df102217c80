package dev.skew.world.host;

/**
 * The memory of a host without swap, as in {@code /proc/meminfo}.
 *
 * @param anonymousBytes the resident memory of processes
 * @param fileBytes the size of cacheable files
 * @param inodes the number of files, whose metadata is cached too
 */
public record Memory(long totalBytes, long anonymousBytes, long fileBytes, long inodes) {

  /** The resident memory of the system's own daemons. */
  static final long SYSTEM_BYTES = 128L << 20;

  /** Executables and libraries in use. If they do not fit in the cache, processes fault on them. */
  static final long WORKING_SET_BYTES = 384L << 20;

  private static final long KERNEL_BYTES = 96L << 20;
  private static final long INODE_BYTES = 1024;
  private static final long BUFFER_BYTES = 32L << 20;

  /** The kernel keeps this much free ({@code vm.min_free_kbytes}). */
  private static final long RESERVE_BYTES = 64L << 20;

  /** The memory that is free or reclaimable. */
  public long availableBytes() {
    return Math.max(0, headroomBytes());
  }

  public long buffersBytes() {
    return Math.min(BUFFER_BYTES, availableBytes() - cachedBytes());
  }

  public long cachedBytes() {
    return Math.min(WORKING_SET_BYTES + fileBytes, availableBytes());
  }

  public long freeBytes() {
    return RESERVE_BYTES
        + availableBytes()
        - cachedBytes()
        - buffersBytes()
        - reclaimableSlabBytes();
  }

  /** The kernel's own allocations. */
  public long slabBytes() {
    return KERNEL_BYTES + reclaimableSlabBytes();
  }

  /** The inode and directory entry caches. */
  public long reclaimableSlabBytes() {
    return Math.min(inodes * INODE_BYTES, availableBytes() - cachedBytes() - buffersBytes());
  }

  /** The fraction of the working set that does not fit in memory. */
  double shortage() {
    return Math.max(0, 1 - (double) availableBytes() / WORKING_SET_BYTES);
  }

  boolean isExhausted() {
    return headroomBytes() <= 0;
  }

  private long headroomBytes() {
    return totalBytes - KERNEL_BYTES - RESERVE_BYTES - anonymousBytes;
  }
}

package dev.skew.world.host;

/** An ext4 filesystem with the defaults of {@code mke2fs}. */
public record Filesystem(
    String device, String mountpoint, long sizeBytes, long usedBytes, long usedInodes) {

  private static final long BYTES_PER_INODE = 16_384;

  /** One block in 20 is reserved for root. */
  private static final long RESERVED_DIVISOR = 20;

  public long freeBytes() {
    return Math.max(0, sizeBytes - usedBytes);
  }

  /** The space available to users other than root. */
  public long availableBytes() {
    return Math.max(0, freeBytes() - sizeBytes / RESERVED_DIVISOR);
  }

  public long inodes() {
    return sizeBytes / BYTES_PER_INODE;
  }

  public long freeInodes() {
    return Math.max(0, inodes() - usedInodes);
  }

  Filesystem plus(long bytes, long files) {
    return new Filesystem(device, mountpoint, sizeBytes, usedBytes + bytes, usedInodes + files);
  }
}

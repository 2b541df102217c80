package dev.skew.system.kubernetes.node;

import dev.skew.system.kubernetes.api.Claim;

/** The filesystem of a claim. */
public final class Volume {
  private static final long BYTES_PER_INODE = 16_384;

  /** What an empty ext4 filesystem uses. */
  private static final long EMPTY_BYTES = 24_576;

  private static final long EMPTY_INODES = 11;

  private final Claim claim;
  private long usedBytes = EMPTY_BYTES;
  private double usedInodes = EMPTY_INODES;

  Volume(Claim claim) {
    this.claim = claim;
  }

  public long capacityBytes() {
    return claim.spec().capacityBytes();
  }

  public long usedBytes() {
    return usedBytes;
  }

  public long inodes() {
    return capacityBytes() / BYTES_PER_INODE;
  }

  public long usedInodes() {
    return (long) usedInodes;
  }

  public boolean isFull() {
    return usedBytes >= capacityBytes() || usedInodes >= inodes();
  }

  /** Adds data as far as there is room, or removes it for negative amounts. */
  public void add(long bytes, double files) {
    usedBytes = Math.max(EMPTY_BYTES, Math.min(capacityBytes(), usedBytes + bytes));
    usedInodes = Math.max(EMPTY_INODES, Math.min((double) inodes(), usedInodes + files));
  }

  /** Adds one second of a program's writes. */
  void write(ImageSpec image) {
    add(image.writtenBytes(), image.createdFiles());
  }
}

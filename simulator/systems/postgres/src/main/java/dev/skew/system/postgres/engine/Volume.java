package dev.skew.system.postgres.engine;

import dev.skew.world.node.WalDisk;
import java.util.function.LongSupplier;

/**
 * The disk of a data directory.
 *
 * @param disk its records are WAL positions
 * @param availableBytes the free space of its filesystem
 */
public record Volume(WalDisk<Long> disk, LongSupplier availableBytes) {

  /** Whether the WAL can get more files. */
  boolean fits(long segments) {
    return disk.hasRoomFor((int) Math.min(Integer.MAX_VALUE, segments * Wal.SEGMENT_BYTES))
        && availableBytes.getAsLong() >= segments * Wal.SEGMENT_BYTES;
  }
}

package dev.skew.system.mysql.server;

import java.util.ArrayDeque;
import java.util.function.LongSupplier;

/**
 * Stops the binary log at the write that fills its filesystem. The host checks only every few
 * seconds, in which a fast writer would exceed the capacity by more than deleting a file frees.
 */
final class LogSpace {

  /** Computing the free space is slow, so it is done once for this many bytes. */
  private static final long STEP_BYTES = 1 << 20;

  private record Write(long index, int bytes) {}

  private final LongSupplier availableBytes;

  /** The filesystem does not count these yet. */
  private final ArrayDeque<Write> unsynced = new ArrayDeque<>();

  private long allowanceBytes;

  LogSpace(LongSupplier availableBytes) {
    this.availableBytes = availableBytes;
  }

  boolean hasRoom() {
    if (allowanceBytes <= 0) {
      long unsyncedBytes = unsynced.stream().mapToLong(Write::bytes).sum();
      allowanceBytes = Math.min(STEP_BYTES, availableBytes.getAsLong() - unsyncedBytes);
    }
    return allowanceBytes > 0;
  }

  void onWritten(long index, int bytes) {
    unsynced.addLast(new Write(index, bytes));
    allowanceBytes -= bytes;
  }

  void onSynced(long index) {
    while (!unsynced.isEmpty() && unsynced.getFirst().index() <= index) {
      unsynced.removeFirst();
    }
  }
}

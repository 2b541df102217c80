package dev.skew.world.check;

import java.util.Arrays;

/** The start times of the pending reads and conditional writes of a key, oldest first. */
final class PendingReaders {

  private static final int MIN_PRUNE_THRESHOLD = 32;

  private long[] startTimes = new long[4];
  private int count;
  private int pruneThreshold = MIN_PRUNE_THRESHOLD;

  void add(long at) {
    if (count == startTimes.length) {
      startTimes = Arrays.copyOf(startTimes, count * 2);
    }
    startTimes[count++] = at;
  }

  void remove(long at) {
    int index = Arrays.binarySearch(startTimes, 0, count, at);
    if (index >= 0) {
      count--;
      System.arraycopy(startTimes, index + 1, startTimes, index, count - index);
    }
  }

  boolean any() {
    return count > 0;
  }

  long[] startTimes() {
    return Arrays.copyOf(startTimes, count);
  }

  /** The oldest start time, or {@code Long.MAX_VALUE} if there is none. */
  long oldest() {
    return count == 0 ? Long.MAX_VALUE : startTimes[0];
  }

  /** The length above which a list of past values is worth pruning. */
  int pruneThreshold() {
    return pruneThreshold;
  }

  /** Adapts the threshold to the length that the last pruning left. */
  void onPruned(int kept) {
    pruneThreshold = Math.max(MIN_PRUNE_THRESHOLD, 2 * kept);
  }
}

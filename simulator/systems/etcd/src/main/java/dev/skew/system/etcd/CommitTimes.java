package dev.skew.system.etcd;

import java.util.Arrays;

/**
 * When each index of the log was committed. To bound the memory, old times lose precision: the age
 * of an entry may be overstated by 1 %.
 */
final class CommitTimes {

  private static final int MAX_MARKS = 8_192;

  /** Thinning keeps marks whose distance is at least their age divided by this. */
  private static final int PRECISION = 200;

  // Each mark has the first index of a batch, and the time of its commit. Both ascend.
  private long[] firstIndexes = new long[64];
  private long[] commitNanos = new long[64];
  private int marks;
  private long highest;

  /** The highest committed index. */
  long highest() {
    return highest;
  }

  /** Notes that all entries up to an index are committed now, unless they were before. */
  void onCommitted(long index, long atNanos) {
    if (index <= highest) {
      return;
    }
    if (marks >= MAX_MARKS) {
      thin(atNanos);
    }
    if (marks == firstIndexes.length) {
      firstIndexes = Arrays.copyOf(firstIndexes, 2 * marks);
      commitNanos = Arrays.copyOf(commitNanos, 2 * marks);
    }
    firstIndexes[marks] = highest + 1;
    commitNanos[marks++] = atNanos;
    highest = index;
  }

  /** Forgets the entries after an index, which the cluster no longer has. */
  void truncateAfter(long index) {
    highest = Math.min(highest, index);
    while (marks > 0 && firstIndexes[marks - 1] > highest) {
      marks--;
    }
  }

  /** When the entry at an index from 1 to {@link #highest} was committed. */
  long nanosOf(long index) {
    int found = Arrays.binarySearch(firstIndexes, 0, marks, index);
    return commitNanos[found >= 0 ? found : -found - 2];
  }

  private void thin(long nowNanos) {
    int kept = 1;
    for (int i = 1; i < marks; i++) {
      if (commitNanos[i] - commitNanos[kept - 1] > (nowNanos - commitNanos[i]) / PRECISION) {
        firstIndexes[kept] = firstIndexes[i];
        commitNanos[kept++] = commitNanos[i];
      }
    }
    marks = kept;
  }

  long estimatedBytes() {
    return 2L * Long.BYTES * firstIndexes.length;
  }
}

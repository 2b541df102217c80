package dev.skew.world.check;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The past logical times that can still be distinguished. A pending operation only tests whether an
 * event preceded its start, so times between the same two starts are equivalent.
 */
final class Horizon {

  /** The start times of operations that observe values: reads and conditional writes. */
  private final long[] readers;

  /** The start times of readers, and the start times of open overwrites. */
  private final long[] all;

  private Horizon(long[] readers, long[] all) {
    this.readers = readers;
    this.all = all;
  }

  /**
   * @param open writes that may take effect; null where there is none
   */
  static Horizon of(PendingReaders readers, List<@Nullable OpenWrite> open) {
    long[] overwriting = new long[open.size()];
    long[] conditional = new long[open.size()];
    int overwritingCount = 0;
    int conditionalCount = 0;
    for (OpenWrite write : open) {
      if (write != null && write.overwrites()) {
        overwriting[overwritingCount++] = write.startedAt;
      } else if (write != null) {
        conditional[conditionalCount++] = write.startedAt;
      }
    }
    long[] observers = sorted(readers.startTimes(), conditional, conditionalCount);
    return new Horizon(observers, sorted(observers, overwriting, overwritingCount));
  }

  /** The earliest time equivalent to {@code until} for all operations that observe values. */
  long normalizeObservation(long until) {
    return earliestEquivalent(until, readers);
  }

  /** The earliest time equivalent to an overwrite's for all pending operations. */
  long normalizeOverwrite(long at) {
    return earliestEquivalent(at, all);
  }

  private static long earliestEquivalent(long time, long[] starts) {
    int position = Arrays.binarySearch(starts, time - 1);
    int before = position >= 0 ? position + 1 : -position - 1;
    return before == 0 ? Math.min(time, 0) : starts[before - 1] + 1;
  }

  private static long[] sorted(long[] some, long[] more, int count) {
    long[] both = Arrays.copyOf(some, some.length + count);
    System.arraycopy(more, 0, both, some.length, count);
    Arrays.sort(both);
    return both;
  }
}

package dev.skew.rehearse.scene;

import dev.skew.kernel.SimTime;
import java.util.Arrays;

/**
 * Event counts per time bin. Bins start at one second and double in width to cover the whole run.
 */
final class LineCounts {

  private static final int MAX_BINS = 1 << 10;

  private final int[][] counts;
  private long binNanos = SimTime.SECOND;

  /**
   * @param kinds the number of separate counters
   */
  LineCounts(int kinds) {
    this.counts = new int[kinds][MAX_BINS];
  }

  void add(long atNanos, int kind) {
    while (atNanos / binNanos >= MAX_BINS) {
      Arrays.stream(counts).forEach(LineCounts::mergeBins);
      binNanos *= 2;
    }
    counts[kind][(int) (atNanos / binNanos)]++;
  }

  private static void mergeBins(int[] row) {
    for (int i = 0; i < MAX_BINS / 2; i++) {
      row[i] = row[2 * i] + row[2 * i + 1];
    }
    Arrays.fill(row, MAX_BINS / 2, MAX_BINS, 0);
  }

  long binNanos() {
    return binNanos;
  }

  /** The counts of one kind up to the given time, truncated at the last bin. */
  int[] until(long nanos, int kind) {
    return Arrays.copyOf(counts[kind], (int) Math.min(nanos / binNanos + 1, MAX_BINS));
  }
}

package dev.skew.rehearse.meter;

import dev.skew.kernel.SimTime;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.Arrays;

/** Counts the requests of a run by the period in which users sent them. */
public final class RequestCounts {
  private final long periodMillis;

  /** For each period: all requests, those that failed, and those that were slow. */
  private int[] counts = new int[0];

  /**
   * The requests of a time range.
   *
   * @param slow those that succeeded, but took more than a second
   */
  public record Count(long total, long failed, long slow) {
    /** The fraction that failed or was slow; 0 if there were none. */
    public double badShare() {
      return total == 0 ? 0 : (double) (failed + slow) / total;
    }
  }

  public RequestCounts(long periodMillis) {
    this.periodMillis = periodMillis;
  }

  public void onCompleted(Invocation invocation, Completion completion) {
    add(
        invocation.invokedNanos() / SimTime.MILLISECOND,
        !OperationMeters.isServed(invocation, completion),
        completion.atNanos() - invocation.invokedNanos() > SimTime.SECOND);
  }

  /** Adds a request that was sent at this time. */
  public void add(long atMillis, boolean hasFailed, boolean isSlow) {
    add(atMillis, new Count(1, hasFailed ? 1 : 0, !hasFailed && isSlow ? 1 : 0));
  }

  /** Adds requests that were sent at this time. */
  public void add(long atMillis, Count count) {
    int index = 3 * Math.toIntExact(atMillis / periodMillis);
    if (index >= counts.length) {
      counts = Arrays.copyOf(counts, 2 * index + 3);
    }
    counts[index] += (int) count.total;
    counts[index + 1] += (int) count.failed;
    counts[index + 2] += (int) count.slow;
  }

  /** Both times are rounded down to a period, and the end is excluded. */
  public Count between(long fromMillis, long untilMillis) {
    long[] sums = new long[3];
    long end = Math.min(counts.length, 3 * (untilMillis / periodMillis));
    for (int i = 3 * Math.toIntExact(Math.max(0, fromMillis) / periodMillis); i < end; i++) {
      sums[i % 3] += counts[i];
    }
    return new Count(sums[0], sums[1], sums[2]);
  }
}

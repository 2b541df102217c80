package dev.skew.rehearse.meter;

import dev.skew.kernel.SimTime;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.Arrays;

/** Counts the requests of a run by the period in which users sent them. */
public final class RequestCounts {
  private final long periodMillis;

  // The counts by the index of their period. The three arrays have the same length.
  private int[] total = new int[0];
  private int[] failed = new int[0];
  private int[] slow = new int[0];

  /**
   * The requests of a time range.
   *
   * @param slow the requests that succeeded, but took more than a second
   */
  public record Count(long total, long failed, long slow) {
    public Count plus(Count other) {
      return new Count(total + other.total, failed + other.failed, slow + other.slow);
    }

    /** The fraction that failed; 0 if there were none. */
    public double failedShare() {
      return total == 0 ? 0 : (double) failed / total;
    }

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
    int period = Math.toIntExact(atMillis / periodMillis);
    if (period >= total.length) {
      int length = 2 * period + 1;
      total = Arrays.copyOf(total, length);
      failed = Arrays.copyOf(failed, length);
      slow = Arrays.copyOf(slow, length);
    }
    total[period] += (int) count.total();
    failed[period] += (int) count.failed();
    slow[period] += (int) count.slow();
  }

  /** Both times are rounded down to a period, and the end is excluded. */
  public Count between(long fromMillis, long untilMillis) {
    int from = Math.toIntExact(Math.max(0, fromMillis) / periodMillis);
    long until = Math.min(total.length, untilMillis / periodMillis);
    return new Count(sum(total, from, until), sum(failed, from, until), sum(slow, from, until));
  }

  private static long sum(int[] counts, int from, long until) {
    long sum = 0;
    for (int period = from; period < until; period++) {
      sum += counts[period];
    }
    return sum;
  }
}

package dev.skew.world.service;

import dev.skew.kernel.SimTime;
import dev.skew.world.meter.Histogram;
import java.util.Arrays;
import java.util.SortedMap;

/** The responses in one direction of an instance, counted as Envoy counts them. */
public final class ProxyCounters {

  /** Envoy's default buckets. */
  private static final double[] BOUNDS_MILLIS = {
    0.5, 1, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000, 30_000, 60_000, 300_000,
    600_000, 1_800_000, 3_600_000
  };

  private static final double[] BOUNDS_SECONDS =
      Arrays.stream(BOUNDS_MILLIS).map(millis -> millis / 1_000).toArray();

  private final CodeCounts responses = new CodeCounts();
  private final CodeCounts retried = new CodeCounts();
  private final Histogram times = new Histogram(BOUNDS_SECONDS);
  private long totalMillis;
  private long timeouts;
  private long resets;

  ProxyCounters() {}

  /** The upper bounds of {@link #timeBuckets}. */
  public static double[] boundsMillis() {
    return BOUNDS_MILLIS.clone();
  }

  /** Final responses, including those that the proxy generates when no attempt was answered. */
  public long responses(Status status) {
    return status == Status.INVALID ? 0 : responses.get(status.code());
  }

  /** The final responses by HTTP status code. An invalid response usually has the code 200. */
  public SortedMap<Integer, Long> responsesByCode() {
    return responses.byCode();
  }

  /** Responses that were discarded for a retry. */
  public long retried(Status status) {
    return retried.get(status.code());
  }

  /** The discarded responses by HTTP status code. */
  public SortedMap<Integer, Long> retriedByCode() {
    return retried.byCode();
  }

  /** Requests whose last attempt timed out. */
  public long timeouts() {
    return timeouts;
  }

  /** Requests that the other side ended without a response. */
  public long resets() {
    return resets;
  }

  /** Timed requests per bucket, not cumulative; not to be changed. */
  public long[] timeBuckets() {
    return times.counts();
  }

  /** The sum of their times. */
  public long totalMillis() {
    return totalMillis;
  }

  void countResponses(int code, int count) {
    responses.add(code, count);
  }

  void countRetried(int code, int count) {
    retried.add(code, count);
  }

  void countTimeouts(int count) {
    timeouts += count;
  }

  void countResets(int count) {
    resets += count;
  }

  /** Envoy truncates durations to whole milliseconds. */
  void time(long nanos, int count) {
    long millis = nanos / SimTime.MILLISECOND;
    times.observeNanos(millis * SimTime.MILLISECOND, count);
    totalMillis += millis * count;
  }
}

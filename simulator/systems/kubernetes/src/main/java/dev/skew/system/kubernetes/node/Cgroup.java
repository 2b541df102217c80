package dev.skew.system.kubernetes.node;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.SimTime;
import dev.skew.world.application.Processor;

/**
 * The CPU time of a container, in the periods of the kernel's scheduler. Work takes its time from
 * the current and the following periods, as far as the limit and the other containers leave any.
 */
public final class Cgroup implements Processor {
  public static final long PERIOD_NANOS = 100 * SimTime.MILLISECOND;
  private static final int PERIODS_PER_SECOND = 10;

  /** Work is not queued beyond this many periods. */
  private static final int MAX_PERIODS = 1 << 13;

  private final double limitCores;
  private final double baseCores;

  /** A ring with the microseconds that work has taken in each period, from {@link #first} on. */
  private int[] taken = new int[16];

  private long first;
  private long firstOpen;
  private long pendingNanos;
  private double allowedCores;
  private double lastCores;
  private double cpuSeconds;
  private long periods;
  private long throttledPeriods;
  private double recentlyThrottled;

  /**
   * @param limit in thousandths of a CPU; 0 for none
   * @param base what the program uses without any request
   */
  Cgroup(long nowNanos, long limit, long base, int nodeCores) {
    this.limitCores = limit == 0 ? Double.POSITIVE_INFINITY : limit / 1000.0;
    this.baseCores = base / 1000.0;
    this.first = nowNanos / PERIOD_NANOS;
    this.allowedCores = Math.min(limitCores, nodeCores);
  }

  /** The time per period that is left for requests, which always get a tenth of the whole. */
  private long budgetMicros() {
    return Math.max(
        1, (long) (Math.max(allowedCores - baseCores, allowedCores / 10) * PERIOD_NANOS / 1_000));
  }

  @Override
  public double cores() {
    return budgetMicros() * 1_000.0 / PERIOD_NANOS;
  }

  @Override
  public long elapsedNanos(long nowNanos, long workNanos, int count) {
    long budget = budgetMicros();
    long left = workNanos * count / 1_000;
    // The requests of a sample really arrive over time, so they are spread over a second.
    long share = (left + PERIODS_PER_SECOND - 1) / PERIODS_PER_SECOND;
    long endNanos = nowNanos;
    for (long period = Math.max(firstOpen, nowNanos / PERIOD_NANOS);
        left > 0 && period < first + MAX_PERIODS;
        period++) {
      long startNanos = Math.max(nowNanos, period * PERIOD_NANOS);
      long most = count > 1 ? share : ((period + 1) * PERIOD_NANOS - startNanos) / 1_000;
      int slot = slot(period);
      long part = Math.max(0, Math.min(Math.min(left, most), budget - taken[slot]));
      taken[slot] += (int) part;
      pendingNanos += part * 1_000;
      left -= part;
      endNanos = count > 1 ? startNanos - SimTime.SECOND : startNanos + part * 1_000;
      firstOpen =
          taken[slot] >= budget && period <= Math.max(firstOpen, nowNanos / PERIOD_NANOS)
              ? period + 1
              : firstOpen;
    }
    return Math.max(
        workNanos,
        left > 0 ? (first + MAX_PERIODS) * PERIOD_NANOS - nowNanos : endNanos - nowNanos);
  }

  private int slot(long period) {
    while (period - first >= taken.length) {
      int[] larger = new int[2 * taken.length];
      for (long each = first; each < first + taken.length; each++) {
        larger[(int) (each % larger.length)] = taken[(int) (each % taken.length)];
      }
      taken = larger;
    }
    return (int) (period % taken.length);
  }

  /** Counts the periods that have ended. */
  void account(long nowNanos) {
    long budget = budgetMicros();
    boolean isLimited = allowedCores >= limitCores;
    double seconds = 0;
    for (; first < nowNanos / PERIOD_NANOS; first++) {
      int slot = slot(first);
      double workCores = taken[slot] * 1_000.0 / PERIOD_NANOS;
      seconds +=
          Math.max(workCores, Math.min(allowedCores, baseCores + workCores)) / PERIODS_PER_SECOND;
      periods += baseCores + workCores > 0 ? 1 : 0;
      int throttled = isLimited && (taken[slot] >= budget || baseCores > limitCores) ? 1 : 0;
      throttledPeriods += throttled;
      recentlyThrottled += (throttled - recentlyThrottled) / (5 * PERIODS_PER_SECOND);
      pendingNanos -= taken[slot] * 1_000L;
      taken[slot] = 0;
    }
    check(pendingNanos >= 0, "%d ns of work are pending", pendingNanos);
    lastCores = seconds;
    cpuSeconds += seconds;
  }

  /** What it would use in the next second if the node had no other containers. */
  double demandCores() {
    return Math.min(
        limitCores, Math.max(baseCores, lastCores) + (double) pendingNanos / SimTime.SECOND);
  }

  /** Sets what the node can give it. */
  void allow(double cores) {
    allowedCores = Math.min(limitCores, cores);
  }

  /** The fraction of its own speed at which the program gets on. */
  double speed() {
    return baseCores > allowedCores ? allowedCores / baseCores : 1;
  }

  /** The CPU time that it used in the last second. */
  public double lastCores() {
    return lastCores;
  }

  public double cpuSeconds() {
    return cpuSeconds;
  }

  /** The periods in which it ran. The kernel counts them only if it has a limit. */
  public long periods() {
    return periods;
  }

  /** The fraction of periods in which it was throttled, as a moving average over five seconds. */
  public double recentlyThrottled() {
    return recentlyThrottled;
  }

  public long throttledPeriods() {
    return throttledPeriods;
  }
}

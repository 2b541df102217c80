package dev.skew.world.host;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.Horizon;
import dev.skew.kernel.SimTime;
import dev.skew.world.application.Processor;

/**
 * The CPU time of a container or a server, in the periods of the kernel's scheduler. Work takes its
 * time from the current and the following periods, as far as the limit and other processes leave
 * any. Work is measured in the time that it takes on a healthy CPU.
 */
public final class Cgroup implements Processor {
  public static final long PERIOD_NANOS = 100 * SimTime.MILLISECOND;
  private static final int PERIODS_PER_SECOND = 10;

  /** Work is not queued beyond this many periods. */
  private static final int MAX_PERIODS = 1 << 13;

  private final double limitCores;
  private final double healthyBaseCores;
  private int nodeCores;
  private final boolean isResponsive;

  /** A ring with the microseconds that work has taken in each period, from {@link #first} on. */
  private int[] taken = new int[16];

  private long first;
  private long firstOpen;
  private long pendingNanos;
  private double allowedCores;
  private double slowdown = 1;
  private double lastCores;
  private double cpuSeconds;
  private long periods;
  private long throttledPeriods;
  private double recentlyThrottled;

  /**
   * @param limit the limit, in thousandths of a CPU; 0 for none
   * @param base what the program uses without any request
   * @param isResponsive whether a share that has grown serves new work at once, work can be
   *     withdrawn, and a share of less than a CPU also delays the requests of a sample
   */
  public Cgroup(long nowNanos, long limit, long base, int nodeCores, boolean isResponsive) {
    this.limitCores = limit == 0 ? Double.POSITIVE_INFINITY : limit / 1000.0;
    this.healthyBaseCores = base / 1000.0;
    this.nodeCores = nodeCores;
    this.isResponsive = isResponsive;
    this.first = nowNanos / PERIOD_NANOS;
    this.allowedCores = Math.min(limitCores, nodeCores);
  }

  private double baseCores() {
    return healthyBaseCores * slowdown;
  }

  /** The CPUs that are left for requests, which always get a tenth of the whole. */
  private double requestCores() {
    return Math.max(allowedCores - baseCores(), allowedCores / 10);
  }

  /** The work that those CPUs do in a period. */
  private long budgetMicros() {
    return Math.max(1, (long) (requestCores() * PERIOD_NANOS / 1_000 / slowdown));
  }

  /** How long a CPU takes for some work. */
  long runningNanos(long workNanos) {
    return slowdown == 1 ? workNanos : Horizon.round(workNanos * slowdown);
  }

  @Override
  public double cores() {
    return budgetMicros() * 1_000.0 / PERIOD_NANOS;
  }

  @Override
  public long elapsedNanos(long nowNanos, long workNanos, int count) {
    long budget = budgetMicros();
    long left = Horizon.times(workNanos, count) / 1_000;
    // The requests of a sample really arrive over time, so they are spread over a second.
    long share = (left + PERIODS_PER_SECOND - 1) / PERIODS_PER_SECOND;
    long endNanos = nowNanos;
    for (long period = Math.max(firstOpen, nowNanos / PERIOD_NANOS);
        left > 0 && period < first + MAX_PERIODS;
        period++) {
      long startNanos = Math.max(nowNanos, period * PERIOD_NANOS);
      long restMicros = ((period + 1) * PERIOD_NANOS - startNanos) / 1_000;
      long most = count > 1 ? share : (long) Math.ceil(restMicros / slowdown);
      int slot = slot(period);
      long part = Math.max(0, Math.min(Math.min(left, most), budget - taken[slot]));
      taken[slot] += (int) part;
      pendingNanos += part * 1_000;
      left -= part;
      endNanos = count > 1 ? startNanos - SimTime.SECOND : startNanos + runningNanos(part * 1_000);
      firstOpen =
          taken[slot] >= budget && period <= Math.max(firstOpen, nowNanos / PERIOD_NANOS)
              ? period + 1
              : firstOpen;
    }
    return Math.max(
        leastNanos(workNanos, count),
        left > 0 ? (first + MAX_PERIODS) * PERIOD_NANOS - nowNanos : endNanos - nowNanos);
  }

  /** Spreading a sample hides that each of its requests uses up the share of some periods. */
  private long leastNanos(long workNanos, int count) {
    long fullPeriods = isResponsive && count > 1 ? (workNanos / 1_000 - 1) / budgetMicros() : 0;
    long restNanos = workNanos - fullPeriods * budgetMicros() * 1_000;
    return Math.max(
        runningNanos(workNanos),
        Horizon.times(PERIOD_NANOS, fullPeriods) + runningNanos(restNanos));
  }

  @Override
  public boolean withdrawWork(long nowNanos) {
    if (!isResponsive) {
      return false;
    }
    for (long period = nowNanos / PERIOD_NANOS + 1; period < first + taken.length; period++) {
      int slot = slot(period);
      pendingNanos -= taken[slot] * 1_000L;
      taken[slot] = 0;
    }
    firstOpen = first;
    return true;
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
  public void account(long nowNanos) {
    double baseCores = baseCores();
    long budget = budgetMicros();
    boolean isLimited = allowedCores >= limitCores;
    double seconds = 0;
    for (; first < nowNanos / PERIOD_NANOS; first++) {
      int slot = slot(first);
      double workCores = Math.min(nodeCores, taken[slot] * 1_000.0 / PERIOD_NANOS * slowdown);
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
  public double demandCores() {
    return Math.min(
        limitCores, Math.max(baseCores(), lastCores) + pendingNanos * slowdown / SimTime.SECOND);
  }

  /** Sets the number of the node's CPUs. */
  void resize(int cores) {
    nodeCores = cores;
  }

  /** Sets what the node can give it. */
  public void allow(double cores) {
    long before = budgetMicros();
    allowedCores = Math.min(limitCores, cores);
    reopenPeriodsIfAbove(before);
  }

  /** Sets how many times longer than a healthy CPU those of the node take. */
  public void slowDown(double factor) {
    if (factor != slowdown) {
      long before = budgetMicros();
      slowdown = factor;
      reopenPeriodsIfAbove(before);
    }
  }

  /** Periods that were full have room again, so new work does not wait for the old backlog. */
  private void reopenPeriodsIfAbove(long formerBudgetMicros) {
    if (isResponsive && budgetMicros() > formerBudgetMicros) {
      firstOpen = first;
    }
  }

  /** The fraction of its own speed at which the program gets on. */
  public double speed() {
    return baseCores() > allowedCores ? allowedCores / baseCores() : 1;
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

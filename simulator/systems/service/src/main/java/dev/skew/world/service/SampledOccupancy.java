package dev.skew.world.service;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.Counts;
import dev.skew.kernel.SimTime;

/**
 * The use of a limited resource by sampled traffic.
 *
 * <p>The requests of one sample arrive together, but the real ones are spread over the time until
 * the next sample, so the limit cannot apply to them at one instant. It applies to their rate
 * instead: by Little's law, a limit of c with a mean holding time h starts c / h requests per
 * second. Beyond that rate a backlog builds up. Below it, the random waits of the real requests
 * follow Erlang's C formula with the Allen-Cunneen correction for the variance of holding times.
 */
final class SampledOccupancy implements Occupancy {
  /** The averages follow about this many samples, and at least {@link #MIN_WINDOW_NANOS}. */
  private static final int WINDOW_SAMPLES = 8;

  /** The time between samples is averaged over this many, so that a short stall changes little. */
  private static final int GAP_SAMPLES = 64;

  private static final double MIN_WINDOW_NANOS = 500 * SimTime.MILLISECOND;

  /** Erlang's formulas magnify noise near saturation, so their load has a longer window. */
  private static final int LOAD_WINDOWS = 10;

  /**
   * The permits of this many samples can be saved up. With fewer, the noise of their holding times
   * causes backlogs just below saturation; with more, a real backlog starts late.
   */
  private static final int CREDIT_SAMPLES = 24;

  /**
   * A stall is over after a window of holding times that are shorter than the mean by this factor.
   */
  private static final int RECOVERY_FACTOR = 20;

  private static final double MAX_UTILIZATION = 0.98;

  private final ServiceContext context;
  private long updatedNanos;
  private long decayedNanos;
  private long arrivedNanos = -1;
  private double gapNanos = 10 * SimTime.MILLISECOND;
  private int gaps;
  private int held;
  private int fastInARow;

  /** The mean time for which the held units have been held. */
  private double heldAgeNanos;

  // Sums that decay exponentially over the window.
  private double busyNanos;
  private double arrivals;
  private double completions;

  // The same over the longer window.
  private double load;
  private double holds;
  private double holdNanos;
  private double squaredHoldNanos;

  private double permits = Double.MAX_VALUE;
  private int shownInUse;
  private int shownWaiting;

  SampledOccupancy(ServiceContext context) {
    this.context = context;
  }

  @Override
  public long onArrival(int count, int limit) {
    advance(limit);
    if (arrivedNanos >= 0) {
      gaps = Math.min(gaps + 1, GAP_SAMPLES);
      gapNanos += (context.nowNanos() - arrivedNanos - gapNanos) / gaps;
    }
    arrivedNanos = context.nowNanos();
    arrivals += count;
    shownInUse = Counts.poisson(context.random, busyNanos / windowNanos());
    shownWaiting = 0;
    if (limit < 1 || holdNanos <= 0) {
      return 0;
    }
    double utilization = Math.min(load / limit, MAX_UTILIZATION);
    double blocking = Counts.erlangB(limit, utilization * limit);
    if (!context.random.nextBoolean(blocking / (1 - utilization * (1 - blocking)))) {
      shownInUse = Math.min(shownInUse, limit - 1);
      return 0;
    }
    // Half of 1 plus the squared coefficient of variation, times the mean.
    double residualNanos = squaredHoldNanos / holdNanos / 2;
    double waitNanos =
        context.random.nextExponential() * residualNanos / (limit * (1 - utilization));
    shownInUse = limit;
    shownWaiting = (int) (waitNanos * load * holds / holdNanos);
    return (long) waitNanos;
  }

  /** A resource whose holders are stuck grants no permits beyond its limit. */
  @Override
  public int available(int limit) {
    advance(limit);
    boolean isFull = held >= limit && busyNanos / windowNanos() >= limit;
    return limit < 1 || isFull ? 0 : (int) Math.max(Math.max(0, limit - held), permits);
  }

  @Override
  public int lost(int count, int limit) {
    if (isSlow()) {
      return Math.max(0, count - Math.max(0, limit - held));
    }
    // The sum peaks at an arrival, half a sample above its mean.
    double offered = (arrivals - count / 2.0) / windowNanos() * meanHoldNanos();
    return context.draw(count, Counts.erlangB(limit, offered));
  }

  @Override
  public void occupy(int count) {
    decay();
    heldAgeNanos = heldAgeNanos * held / (held + count);
    held += count;
    permits -= count;
  }

  @Override
  public void release(int count, long heldNanos) {
    check(count <= held, "%d units were released while %d were held", count, held);
    decay();
    double remainingAgeNanos = Math.max(0, heldAgeNanos * held - (double) count * heldNanos);
    held -= count;
    heldAgeNanos = held == 0 ? 0 : remainingAgeNanos / held;
    fastInARow = RECOVERY_FACTOR * heldNanos < finishedHoldNanos() ? fastInARow + 1 : 0;
    if (fastInARow >= WINDOW_SAMPLES && held == 0 && context.conditions().features().detailed()) {
      forgetStall(count, heldNanos);
    }
    completions += count;
    holds += count;
    holdNanos += (double) count * heldNanos;
    squaredHoldNanos += (double) count * heldNanos * heldNanos;
  }

  @Override
  public int inUse(int limit) {
    return Math.min(limit, isCurrent() ? shownInUse : held);
  }

  @Override
  public int unseenWaiting() {
    return isCurrent() ? shownWaiting : 0;
  }

  @Override
  public long pollNanos() {
    return (long) Math.min(Math.max(gapNanos, 10 * SimTime.MILLISECOND), SimTime.SECOND / 4);
  }

  /** The averages would otherwise hold back the backlog long after the resource has become fast. */
  private void forgetStall(int count, long heldNanos) {
    busyNanos = (double) count * heldNanos;
    completions = 0;
    load = 0;
    holds = 0;
    holdNanos = 0;
    squaredHoldNanos = 0;
  }

  /** Whether units are held across so many samples that their number is a fair measure. */
  private boolean isSlow() {
    return Math.max(heldAgeNanos, finishedHoldNanos()) > windowNanos() / 2;
  }

  /** The mean holding time of the requests that have finished. */
  private double finishedHoldNanos() {
    return holdNanos / Math.max(holds, 1);
  }

  /** Whether the last arrival still describes the present. */
  private boolean isCurrent() {
    return context.nowNanos() - arrivedNanos < windowNanos();
  }

  private double windowNanos() {
    return Math.max(MIN_WINDOW_NANOS, WINDOW_SAMPLES * gapNanos);
  }

  /**
   * It includes unfinished requests with their time so far, so it rises as soon as they get stuck.
   */
  private double meanHoldNanos() {
    return Math.max(1, busyNanos / Math.max(1, Math.max(completions, held)));
  }

  /** Adds the permits since the last update. */
  private void advance(int limit) {
    decay();
    double perNano =
        limit / (isSlow() ? Math.max(meanHoldNanos(), finishedHoldNanos()) : meanHoldNanos());
    double earned = permits + (context.nowNanos() - updatedNanos) * perNano;
    double credit = Math.max(MIN_WINDOW_NANOS, CREDIT_SAMPLES * gapNanos) * perNano;
    permits = Math.max(-limit, Math.min(earned, Math.max(1, credit)));
    updatedNanos = context.nowNanos();
  }

  private void decay() {
    long elapsedNanos = context.nowNanos() - decayedNanos;
    if (elapsedNanos == 0) {
      return;
    }
    decayedNanos = context.nowNanos();
    heldAgeNanos += held == 0 ? 0 : elapsedNanos;
    double windowNanos = windowNanos();
    double kept = StrictMath.exp(-elapsedNanos / windowNanos);
    busyNanos = busyNanos * kept + held * windowNanos * (1 - kept);
    arrivals *= kept;
    completions *= kept;
    double keptLonger = StrictMath.exp(-elapsedNanos / (LOAD_WINDOWS * windowNanos));
    load = load * keptLonger + held * (1 - keptLonger);
    holds *= keptLonger;
    holdNanos *= keptLonger;
    squaredHoldNanos *= keptLonger;
  }
}

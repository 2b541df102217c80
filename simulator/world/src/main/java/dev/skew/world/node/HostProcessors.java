package dev.skew.world.node;

import dev.skew.kernel.Horizon;
import dev.skew.kernel.RandomSource;
import dev.skew.world.network.Latency;

/**
 * The CPUs of a host shared by several machines, as with containers: a few cores that serve work in
 * FIFO order and occasionally stall for the hypervisor or another tenant.
 */
public final class HostProcessors {

  private final long[] freeAtNanos;
  private final Habits profile;
  private final RandomSource random;
  private double occupancy;
  private double slowdown = 1;
  private long nextStallNanos;
  private long stallEndNanos;

  /** The core count and scheduling behavior of a host. */
  public record Habits(int cores, Sleep sleep, Stalls stalls, Contention contention) {

    public Habits {
      if (cores < 1) {
        throw new IllegalArgumentException("cores must be positive, got " + cores);
      }
    }
  }

  /**
   * The cold-start penalty after a process has slept, from cold caches and CPU idle states.
   *
   * @param coldFactor the extra cost after a long sleep; 0 for none
   * @param warmNanos the sleep after which half of the penalty applies
   */
  public record Sleep(double coldFactor, long warmNanos) {

    public Sleep {
      if (warmNanos < 1) {
        throw new IllegalArgumentException("warmNanos must be positive, got " + warmNanos);
      }
    }
  }

  /**
   * CPU steal by the hypervisor.
   *
   * @param everyNanos mean time between two stalls; 0 for none
   * @param length the duration of one
   */
  public record Stalls(long everyNanos, Latency length) {}

  /**
   * The wait of a high-priority process that cannot preempt another tenant immediately, because
   * that one finishes its slice or is in the kernel.
   *
   * @param share the fraction of wake-ups that wait when other tenants keep every core busy
   * @param meanNanos their mean wait
   */
  public record Contention(double share, long meanNanos) {

    public static final Contention NONE = new Contention(0, 0);
  }

  public HostProcessors(Habits profile, RandomSource random) {
    this.profile = profile;
    this.random = random;
    this.freeAtNanos = new long[profile.cores()];
    this.nextStallNanos = profile.stalls().everyNanos() == 0 ? Long.MAX_VALUE : untilNextStall();
  }

  /**
   * Sets the utilization by other tenants, from 0 to 1. Busy cores never idle, so wake-ups are
   * cheaper.
   */
  public void occupy(double utilization) {
    occupancy = utilization;
  }

  /**
   * Sets the multiplier of service times, which models neighbors competing for caches, memory and
   * clock rate. It does not show in the load average.
   */
  public void slowDown(double factor) {
    slowdown = factor;
  }

  /** The multiplier of service time after a sleep. */
  public double coldness(long sleptNanos) {
    double asleep = (double) sleptNanos / (sleptNanos + profile.sleep().warmNanos());
    return slowdown * (1 + profile.sleep().coldFactor() * (1 - occupancy) * asleep);
  }

  /** The scheduling delay of a wake-up due to other tenants; usually zero. */
  public long turnNanos() {
    Contention contention = profile.contention();
    return occupancy > 0 && random.nextDouble() < occupancy * contention.share()
        ? exponential(contention.meanNanos())
        : 0;
  }

  /** Runs work on the next free core and returns its completion time. */
  public long serve(long nowNanos, long costNanos) {
    int core = 0;
    for (int i = 1; i < freeAtNanos.length; i++) {
      if (freeAtNanos[i] < freeAtNanos[core]) {
        core = i;
      }
    }
    long startNanos = afterStall(Math.max(nowNanos, freeAtNanos[core]) + turnNanos());
    freeAtNanos[core] = nowNanos + Horizon.limit(startNanos - nowNanos + costNanos);
    return freeAtNanos[core];
  }

  private long afterStall(long nanos) {
    while (nextStallNanos <= nanos) {
      long length = profile.stalls().length().sampleNanos(random.nextDouble());
      stallEndNanos = Math.max(stallEndNanos, nextStallNanos + length);
      nextStallNanos += untilNextStall();
    }
    return Math.max(nanos, stallEndNanos);
  }

  private long untilNextStall() {
    return exponential(profile.stalls().everyNanos()) + 1;
  }

  private long exponential(long meanNanos) {
    return Math.round(-StrictMath.log(1 - random.nextDouble()) * meanNanos);
  }
}

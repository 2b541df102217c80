package dev.skew.observe.exporter;

import dev.skew.kernel.EventQueue;
import dev.skew.world.clock.NodeClock;

/** A machine's clock, read now. */
public final class MachineClock {

  private static final long SECOND = 1_000_000_000L;

  private final EventQueue queue;
  private final NodeClock clock;

  public MachineClock(EventQueue queue, NodeClock clock) {
    this.queue = queue;
    this.clock = clock;
  }

  /** Nanoseconds since the epoch, as the machine has it. */
  public long wallNanos() {
    return clock.wallNanos(queue.nowNanos());
  }

  /** The same in seconds, with their fraction. */
  public double wallSeconds() {
    return wallNanos() / (double) SECOND;
  }

  /**
   * The date of something that began at a reading of the monotonic clock, in whole seconds as
   * {@code btime} in {@code /proc/stat} has them. It moves when the clock is set, as it does there.
   */
  public long dateOfSeconds(long monotonicNanos) {
    long nowNanos = queue.nowNanos();
    return (clock.wallNanos(nowNanos) - clock.monotonicNanos(nowNanos) + monotonicNanos) / SECOND;
  }

  public long virtualNanos() {
    return queue.nowNanos();
  }
}

package dev.skew.system.kubernetes.fault;

import dev.skew.kernel.EventQueue;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.fault.spi.ActiveFault;
import java.time.Duration;

/** Repeats a step of a fault while it is active. */
final class Ticker {
  private final EventQueue queue;
  private final Duration period;
  private final Runnable step;
  private boolean hasEnded;

  private Ticker(EventQueue queue, Duration period, Runnable step) {
    this.queue = queue;
    this.period = period;
    this.step = step;
  }

  /** The first step follows after one period. */
  static void start(ActiveFault<?> active, Duration period, Runnable step, Runnable onEnd) {
    Ticker ticker = new Ticker(active.get(Cluster.class).queue(), period, step);
    active.onEnd(
        () -> {
          ticker.hasEnded = true;
          onEnd.run();
        });
    ticker.schedule();
  }

  private void schedule() {
    queue.schedule(queue.nowNanos() + period.toNanos(), payload -> onDue(), null);
  }

  private void onDue() {
    if (!hasEnded) {
      step.run();
      schedule();
    }
  }
}

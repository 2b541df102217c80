package dev.skew.system.etcd;

import dev.skew.kernel.EventQueue;

/** Runs a task at a fixed interval of virtual time until it is stopped. */
final class Ticker {

  private final EventQueue queue;
  private final long intervalNanos;
  private final Runnable task;
  private long timer;

  Ticker(EventQueue queue, long intervalNanos, Runnable task) {
    this.queue = queue;
    this.intervalNanos = intervalNanos;
    this.task = task;
    schedule();
  }

  void stop() {
    queue.cancel(timer);
  }

  private void schedule() {
    timer =
        queue.schedule(
            queue.nowNanos() + intervalNanos,
            ignored -> {
              schedule();
              task.run();
            },
            null);
  }
}

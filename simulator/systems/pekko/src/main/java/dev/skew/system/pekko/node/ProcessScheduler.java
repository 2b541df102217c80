package dev.skew.system.pekko.node;

import com.typesafe.config.Config;
import dev.skew.system.pekko.process.SimulatedProcess;
import dev.skew.system.pekko.process.Timers;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.actor.AbstractSchedulerBase;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.event.LoggingAdapter;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/** Pekko's scheduler on the timers of the process. Like the real one, it fires only at ticks. */
public final class ProcessScheduler extends AbstractSchedulerBase {

  private final SimulatedProcess process = SimulatedProcess.current();
  private final long startNanos = process.monotonicNanos();
  private final long tickNanos;

  /** Pekko calls this constructor by reflection. */
  public ProcessScheduler(Config config, LoggingAdapter log, ThreadFactory threads) {
    this.tickNanos = Math.max(1, config.getDuration("pekko.scheduler.tick-duration").toNanos());
  }

  @Override
  public double maxFrequency() {
    return 1e9 / (double) tickNanos;
  }

  @Override
  public Cancellable scheduleOnce(FiniteDuration delay, Runnable action, ExecutionContext on) {
    return new Task(action, on, 0).startAfter(delay);
  }

  @Override
  @SuppressWarnings("deprecation") // Pekko's scheduleAtFixedRate calls it
  public Cancellable schedule(
      FiniteDuration delay, FiniteDuration period, Runnable action, ExecutionContext on) {
    return new Task(action, on, Math.max(tickNanos, period.toNanos())).startAfter(delay);
  }

  private final class Task implements Cancellable {

    private final Runnable action;
    private final ExecutionContext on;

    /** Zero for a task that runs once. */
    private final long periodNanos;

    private long dueNanos;
    private Timers.@Nullable Timer timer;
    private boolean isCanceled;

    Task(Runnable action, ExecutionContext on, long periodNanos) {
      this.action = action;
      this.on = on;
      this.periodNanos = periodNanos;
    }

    Task startAfter(FiniteDuration delay) {
      dueNanos = process.monotonicNanos() + Math.min(delay.toNanos(), Long.MAX_VALUE / 2);
      if (delay.toNanos() <= 0) {
        fire();
      } else {
        arm();
      }
      return this;
    }

    private void arm() {
      long ticks = Math.floorDiv(dueNanos - startNanos + tickNanos - 1, tickNanos);
      timer = process.scheduleAt(startNanos + ticks * tickNanos, this::fire);
    }

    private void fire() {
      timer = null;
      on.execute(periodNanos == 0 ? action : this::repeat);
    }

    /** After a pause, a task with a fixed rate makes up for each run that it has missed. */
    private void repeat() {
      action.run();
      dueNanos += periodNanos;
      if (!isCanceled) {
        arm();
      }
    }

    @Override
    public boolean cancel() {
      boolean wasPending = timer != null ? timer.cancel() : periodNanos > 0 && !isCanceled;
      isCanceled |= wasPending;
      return wasPending;
    }

    @Override
    public boolean isCancelled() {
      return isCanceled;
    }
  }
}

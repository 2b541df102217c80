package dev.skew.serve.sandbox;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import java.util.concurrent.atomic.LongAdder;

/**
 * Computes the virtual time that a run should have reached, from the time at which its pace was
 * set.
 */
public final class Pacer {

  /** A run that lags by more wall time than this does not catch up. */
  private static final double MAX_LAG_NANOS = 1e9;

  private static final Metric LAG =
      Metric.counter(
          "skew_sandbox_lag_seconds_total",
          "Time by which running sandboxes have fallen behind real time, in seconds.");

  /** One sum for the process, whose runs compete for the same CPUs. */
  private static final LongAdder LOST_NANOS = new LongAdder();

  private Pace pace;
  private long virtualNanos;
  private long wallNanos;

  Pacer(Pace pace, long virtualNanos, long wallNanos) {
    this.pace = pace;
    this.virtualNanos = virtualNanos;
    this.wallNanos = wallNanos;
  }

  /** Exports the time that the runs of this process have lost. */
  public static void collectLag(MetricSink sink) {
    sink.sample(LAG, Labels.EMPTY, LOST_NANOS.doubleValue() / 1e9);
  }

  Pace pace() {
    return pace;
  }

  void set(Pace newPace, long nowVirtualNanos, long nowWallNanos) {
    pace = newPace;
    virtualNanos = nowVirtualNanos;
    wallNanos = nowWallNanos;
  }

  long dueNanos(long nowWallNanos) {
    return switch (pace.state()) {
      case PAUSED -> virtualNanos;
      case RUSHING -> pace.untilNanos();
      case RUNNING ->
          Math.max(virtualNanos, pace.skipToNanos())
              + (long) (Math.max(0, nowWallNanos - wallNanos) * pace.speed());
    };
  }

  /**
   * Restarts the schedule from the run's current time if it lags too far.
   *
   * @return whether the schedule was restarted
   */
  boolean resetIfLagging(long nowVirtualNanos, long nowWallNanos) {
    double lateNanos = dueNanos(nowWallNanos) - (double) nowVirtualNanos;
    boolean isTooLate =
        pace.state() == Pace.State.RUNNING && lateNanos / pace.speed() > MAX_LAG_NANOS;
    if (isTooLate) {
      LOST_NANOS.add(behindRealTimeNanos(nowVirtualNanos, nowWallNanos));
      set(pace, nowVirtualNanos, nowWallNanos);
    }
    return isTooLate;
  }

  /** A run that skips ahead, or only misses a speed above 1, is not behind real time. */
  long behindRealTimeNanos(long nowVirtualNanos, long nowWallNanos) {
    long advancedNanos = nowVirtualNanos - Math.max(virtualNanos, pace.skipToNanos());
    long allowedNanos = (long) (advancedNanos / Math.min(1, pace.speed()));
    return advancedNanos < 0 ? 0 : Math.max(0, nowWallNanos - wallNanos - allowedNanos);
  }
}

package dev.skew.system.service;

import dev.skew.kernel.SimTime;
import dev.skew.world.application.ScheduledJob;
import dev.skew.world.meter.Signal;
import dev.skew.world.meter.SignalSink;
import java.util.List;

/** The signals of a scheduled job before a run, when it always succeeded in its median time. */
final class JobHistory {

  private JobHistory() {}

  /** Both times are in milliseconds since the epoch. */
  static void collect(ScheduledJob job, long startMillis, long atMillis, SignalSink sink) {
    long every = Math.max(1, job.every().toMillis());
    long work = job.work().sampleNanos(0.5) / SimTime.MILLISECOND;
    // A run is skipped while the previous one is in progress.
    long period = (work / every + 1) * every;

    long due = atMillis - Math.floorMod(atMillis, period);
    boolean isRunning = atMillis < end(due, work, startMillis);
    long lastDue = isRunning ? due - period : due;

    List<String> name = List.of(job.name());
    sink.value(Signal.JOB_RUNNING, name, isRunning ? 1 : 0);
    sink.value(Signal.JOB_LAST_SUCCESS, name, end(lastDue, work, startMillis) / 1e3);
    sink.value(
        Signal.JOB_RUNS, List.of(job.name(), "success"), (double) Math.floorDiv(lastDue, period));
  }

  /** No run is in progress when the simulation begins. */
  private static long end(long dueMillis, long workMillis, long startMillis) {
    return dueMillis <= startMillis
        ? Math.min(dueMillis + workMillis, startMillis)
        : dueMillis + workMillis;
  }
}

package dev.skew.system.service;

import dev.skew.kernel.SimTime;
import dev.skew.world.application.ScheduledJob;
import dev.skew.world.meter.Signal;
import dev.skew.world.meter.SignalSink;
import java.util.List;

/** The signals of a scheduled job before a run, when it always succeeded in its median time. */
final class JobHistory {

  private JobHistory() {}

  /**
   * @param atMillis the time since the epoch
   */
  static void collect(ScheduledJob job, long atMillis, SignalSink sink) {
    long work = job.typicalWorkNanos() / SimTime.MILLISECOND;
    long period = job.typicalPeriodNanos() / SimTime.MILLISECOND;
    long due = atMillis - Math.floorMod(atMillis, period);
    boolean isRunning = atMillis < due + work;
    long lastDue = isRunning ? due - period : due;
    List<String> name = List.of(job.name());
    sink.value(Signal.JOB_RUNNING, name, isRunning ? 1 : 0);
    sink.value(Signal.JOB_LAST_SUCCESS, name, (lastDue + work) / 1e3);
    sink.value(
        Signal.JOB_RUNS, List.of(job.name(), "success"), (double) Math.floorDiv(lastDue, period));
  }
}

package dev.skew.world.service;

import dev.skew.kernel.SimTime;
import dev.skew.world.application.ScheduledJob;
import dev.skew.world.meter.Signal;
import dev.skew.world.meter.SignalSink;
import java.util.List;

/** Starts the runs of one scheduled job. They do not take a worker from the requests. */
final class JobSchedule {
  /** How early a timer may fire and still count as on time. */
  private static final long MARGIN_NANOS = 100 * SimTime.MILLISECOND;

  private final ServiceContext context;
  private final ScheduledJob settings;
  private final Workbench workbench;
  private final StepRunner steps;
  private final DurableState durable;
  private final long everyNanos;
  private boolean isRunning;
  private long lastDurationNanos;

  JobSchedule(
      ServiceContext context,
      ScheduledJob settings,
      Workbench workbench,
      StepRunner steps,
      DurableState durable) {
    this.context = context;
    this.settings = settings;
    this.workbench = workbench;
    this.steps = steps;
    this.durable = durable;
    this.everyNanos = settings.every().toNanos();
    this.lastDurationNanos = settings.typicalWorkNanos();
  }

  /**
   * The runs that were due before the simulation began succeed, including one still in progress.
   */
  void start() {
    if (!durable.lastSuccessNanos.containsKey(settings.name())) {
      long elapsedNanos = Math.floorMod(context.wallNanos(), settings.typicalPeriodNanos());
      long remainingNanos = lastDurationNanos - elapsedNanos;
      long endNanos = context.wallNanos() + remainingNanos;
      isRunning = remainingNanos > 0;
      durable.lastSuccessNanos.put(
          settings.name(), endNanos - (isRunning ? settings.typicalPeriodNanos() : 0));
      if (isRunning) {
        Job job = Job.internal(settings.name(), "", context.nowNanos() - elapsedNanos);
        context.after(remainingNanos, () -> finish(job, /* succeeded= */ true));
      }
    }
    context.signals.add(Signal.JOB_RUNS, 0, settings.name(), "success");
    context.signals.add(Signal.JOB_RUNS, 0, settings.name(), "failure");
    scheduleNext();
  }

  void collect(SignalSink sink) {
    Long successNanos = durable.lastSuccessNanos.get(settings.name());
    if (successNanos != null && context.directory.runsJobs(context.self)) {
      List<String> name = List.of(settings.name());
      sink.value(Signal.JOB_RUNNING, name, isRunning ? 1 : 0);
      sink.value(
          Signal.JOB_LAST_SUCCESS, name, (double) (successNanos / SimTime.MILLISECOND) / 1e3);
      sink.value(Signal.JOB_LAST_DURATION, name, (double) lastDurationNanos / SimTime.SECOND);
      sink.value(Signal.JOB_INTERVAL, name, (double) everyNanos / SimTime.SECOND);
    }
  }

  /** The time since a run was last due; negative just before the next. */
  private long sinceDueNanos() {
    return Math.floorMod(context.wallNanos() + MARGIN_NANOS, everyNanos) - MARGIN_NANOS;
  }

  /** If the clock goes back meanwhile, the timer fires before the run is due. */
  private void scheduleNext() {
    long waitNanos = everyNanos - sinceDueNanos();
    long dueNanos = context.wallNanos() + waitNanos;
    context.after(waitNanos, () -> run(dueNanos));
  }

  private void run(long dueNanos) {
    scheduleNext();
    if (isRunning
        || context.wallNanos() < dueNanos - MARGIN_NANOS
        || !context.directory.runsJobs(context.self)) {
      return;
    }
    isRunning = true;
    Job job = Job.internal(settings.name(), "key-0", context.nowNanos());
    Continuation done = (count, result) -> finish(job, result.isSuccess());
    workbench.work(job, 1, settings.work(), one -> steps.run(job, settings.calls(), 1, done), done);
  }

  private void finish(Job job, boolean succeeded) {
    isRunning = false;
    lastDurationNanos = context.nowNanos() - job.arrivedNanos;
    if (succeeded) {
      durable.lastSuccessNanos.put(settings.name(), context.wallNanos());
    }
    context.signals.add(Signal.JOB_RUNS, 1, settings.name(), succeeded ? "success" : "failure");
    context.record(
        new ServiceEvent.JobEnded(
            context.self, context.service().name(), settings.name(), succeeded, lastDurationNanos));
  }
}

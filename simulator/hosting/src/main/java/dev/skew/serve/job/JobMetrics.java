package dev.skew.serve.job;

import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;

/** Counts the jobs and incident analyses that this server has accepted. Thread-safe. */
final class JobMetrics implements Exporter {

  private static final Metric UNFINISHED =
      Metric.gauge(
          "skew_jobs_unfinished",
          "Number of jobs that are queued, running or waiting for their result to be stored.");
  private static final Metric FINISHED =
      Metric.counter("skew_jobs_finished_total", "Number of jobs that have ended.");

  private static final Metric SHARED_RUNS =
      Metric.counter(
          "skew_tuning_worker_runs_total",
          "Number of runs that this server has contributed to the tunings of its cluster.");

  private long sharedRuns;
  private long started;
  private long finished;

  synchronized void onStarted() {
    started++;
  }

  synchronized void onFinished() {
    finished++;
  }

  synchronized void onSharedRun() {
    sharedRuns++;
  }

  @Override
  public synchronized void collect(MetricSink sink) {
    sink.sample(UNFINISHED, Labels.EMPTY, (double) (started - finished));
    sink.sample(FINISHED, Labels.EMPTY, (double) finished);
    sink.sample(SHARED_RUNS, Labels.EMPTY, (double) sharedRuns);
  }
}

package dev.skew.system.kubernetes.metrics;

import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.history.ScheduledMetrics;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.system.kubernetes.api.CronJob;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Schedule;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** The times of the cron jobs before the run, when each ran on schedule and succeeded. */
final class CronHistory implements ScheduledMetrics {
  private final List<Past> jobs = new ArrayList<>();

  /**
   * @param runSeconds how long the last run before time 0 took; empty if there was none
   */
  private record Past(Labels labels, Schedule schedule, OptionalLong runSeconds) {}

  /** Reads the cron jobs as they are at the start of the run. */
  CronHistory(ObjectStore store) {
    for (CronJob cron : store.all(CronJob.class)) {
      Schedule schedule = cron.spec().schedule();
      if (!cron.spec().isSuspended()) {
        OptionalLong runSeconds =
            cron.status().lastSuccessNanos().stream()
                .map(store::secondsAt)
                .map(end -> end - schedule.notAfter(end))
                .findFirst();
        jobs.add(new Past(ObjectPage.identity(cron), schedule, runSeconds));
      }
    }
  }

  @Override
  public void collect(long atMillis, MetricSink sink) {
    MetricWriter page = new MetricWriter(sink);
    long now = Math.floorDiv(atMillis, 1000);
    for (Past job : jobs) {
      Schedule schedule = job.schedule();
      page.count(CronJobSeries.LAST_SCHEDULE, job.labels(), schedule.notAfter(now));
      page.count(CronJobSeries.NEXT_SCHEDULE, job.labels(), schedule.after(now));
      job.runSeconds()
          .ifPresent(
              run ->
                  page.count(
                      CronJobSeries.LAST_SUCCESS,
                      job.labels(),
                      schedule.notAfter(now - run) + run));
    }
  }
}

package dev.skew.system.kubernetes.metrics;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.system.kubernetes.api.CronJob;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.ObjectStore;
import java.util.List;
import java.util.Objects;

/** The series of kube-state-metrics for cron jobs. */
final class CronJobSeries {
  static final Metric INFO =
      Metric.gauge("kube_cronjob_info", "The schedule and the concurrency policy.");
  static final Metric CREATED =
      Metric.startTime(
          "kube_cronjob_created", "Creation time of the cron job in seconds since the epoch.");
  static final Metric SUSPENDED =
      Metric.gauge("kube_cronjob_spec_suspend", "Whether the cron job is suspended.");
  static final Metric ACTIVE =
      Metric.gauge("kube_cronjob_status_active", "Number of jobs that have not finished.");
  static final Metric LAST_SCHEDULE =
      Metric.eventTime(
          "kube_cronjob_status_last_schedule_time",
          "The scheduled time of the last job, in seconds since the epoch.");
  static final Metric LAST_SUCCESS =
      Metric.eventTime(
          "kube_cronjob_status_last_successful_time",
          "When a job last succeeded, in seconds since the epoch.");
  static final Metric NEXT_SCHEDULE =
      Metric.eventTime(
          "kube_cronjob_next_schedule_time",
          "The scheduled time after that of the last job; absent while suspended.");

  private CronJobSeries() {}

  static void write(CronJob cron, ObjectPage page) {
    Labels own = ObjectPage.identity(cron);
    CronJob.Spec spec = cron.spec();
    page.info(
        INFO,
        own.with("schedule", spec.schedule().toString())
            .with("concurrency_policy", spec.concurrency())
            .with("timezone", Objects.toString(cron.manifest().get("spec", "timeZone"), "local")));
    page.time(CREATED, own, cron.createdNanos());
    page.flag(SUSPENDED, own, spec.isSuspended());
    page.count(ACTIVE, own, cron.activeJobs().size());
    page.time(LAST_SCHEDULE, own, cron.status().lastScheduleNanos());
    page.time(LAST_SUCCESS, own, cron.status().lastSuccessNanos());
    if (!spec.isSuspended()) {
      page.count(NEXT_SCHEDULE, own, nextSeconds(cron, page.store()));
    }
  }

  private static long nextSeconds(CronJob cron, ObjectStore store) {
    long lastNanos = cron.status().lastScheduleNanos().orElse(cron.createdNanos());
    return cron.spec().schedule().after(store.secondsAt(lastNanos));
  }

  /** Includes the series of its next job, which is named after its minute. */
  static void anticipate(CronJob cron, ObjectPage page) {
    List.of(LAST_SCHEDULE, LAST_SUCCESS, NEXT_SCHEDULE)
        .forEach(each -> page.info(each, ObjectPage.identity(cron)));
    Labels job =
        JobSeries.identity(
            cron.namespace(), cron.name() + "-" + nextSeconds(cron, page.store()) / 60);
    page.info(JobSeries.OWNER, ObjectPage.ownedBy(job, ObjectKind.CRON_JOB.title(), cron.name()));
    JobSeries.writeSpec(cron.spec().job(), job, page);
    JobSeries.anticipateStatus(job, page);
  }
}

package dev.skew.system.kubernetes.metrics;

import dev.skew.kernel.SimTime;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.Job;
import java.util.List;
import java.util.Optional;

/** The series of kube-state-metrics for jobs. */
final class JobSeries {
  static final Metric INFO = Metric.gauge("kube_job_info", "Information about the job.");
  static final Metric OWNER = Metric.gauge("kube_job_owner", "The cron job that owns the job.");
  static final Metric CREATED =
      Metric.eventTime("kube_job_created", "Creation time of the job in seconds since the epoch.");
  static final Metric COMPLETIONS =
      Metric.gauge("kube_job_spec_completions", "Number of pods that must succeed.");
  static final Metric PARALLELISM =
      Metric.gauge("kube_job_spec_parallelism", "Number of pods that may run at once.");
  static final Metric DEADLINE =
      Metric.gauge(
          "kube_job_spec_active_deadline_seconds", "How long the job may run, if that is limited.");
  static final Metric ACTIVE =
      Metric.gauge("kube_job_status_active", "Number of pending and running pods.");
  static final Metric SUCCEEDED =
      Metric.gauge("kube_job_status_succeeded", "Number of pods that have succeeded.");
  static final Metric FAILURES =
      Metric.gauge(
          "kube_job_status_failed",
          "Number of failed pods; once the job has failed, 1 for its reason.");
  static final Metric STARTED =
      Metric.eventTime(
          "kube_job_status_start_time", "Start time of the job in seconds since the epoch.");
  static final Metric COMPLETED =
      Metric.eventTime(
          "kube_job_status_completion_time", "When the job succeeded, in seconds since the epoch.");
  static final Metric COMPLETE =
      Metric.gauge(
          "kube_job_complete", "The condition Complete; present once the job has succeeded.");
  static final Metric FAILED =
      Metric.gauge("kube_job_failed", "The condition Failed; present once the job has failed.");

  private static final List<String> REASONS = List.of("BackoffLimitExceeded", "DeadlineExceeded");

  private JobSeries() {}

  /** The label {@code job} belongs to the target. */
  static Labels identity(String namespace, String name) {
    return Labels.of("namespace", namespace, "job_name", name);
  }

  static void write(Job job, ObjectPage page) {
    Labels own = identity(job.namespace(), job.name());
    Job.Status status = job.status();
    writeSpec(job.spec(), own, page);
    page.owner(OWNER, own, job);
    page.time(CREATED, own, job.createdNanos());
    page.count(ACTIVE, own, status.active());
    page.count(SUCCEEDED, own, status.succeeded());
    Optional<Condition> failure = job.condition(Job.FAILED);
    if (status.failed() > 0 && failure.isPresent()) {
      page.oneOf(FAILURES, own, "reason", REASONS, failure.get().reason());
    } else {
      page.count(FAILURES, own, status.failed());
    }
    page.time(STARTED, own, status.startNanos());
    page.time(COMPLETED, own, status.completionNanos());
    job.condition(Job.COMPLETE)
        .ifPresent(each -> page.status(COMPLETE, own, "condition", each.status()));
    failure.ifPresent(each -> page.status(FAILED, own, "condition", each.status()));
  }

  static void writeSpec(Job.Spec spec, Labels own, ObjectPage page) {
    page.info(INFO, own);
    page.count(COMPLETIONS, own, spec.completions());
    page.count(PARALLELISM, own, spec.parallelism());
    spec.deadlineNanos().ifPresent(nanos -> page.count(DEADLINE, own, nanos / SimTime.SECOND));
  }

  static void anticipate(Job job, ObjectPage page) {
    anticipateStatus(identity(job.namespace(), job.name()), page);
  }

  static void anticipateStatus(Labels own, ObjectPage page) {
    List.of(CREATED, ACTIVE, SUCCEEDED, FAILURES, STARTED, COMPLETED)
        .forEach(each -> page.info(each, own));
    page.oneOf(FAILURES, own, "reason", REASONS, "");
    page.status(COMPLETE, own, "condition", Condition.Status.TRUE);
    page.status(FAILED, own, "condition", Condition.Status.TRUE);
  }
}

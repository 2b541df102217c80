package dev.skew.system.kubernetes.api;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** A cron job. */
public final class CronJob extends ObjectWithStatus<CronJob.Spec, CronJob.Status>
    implements Templated {

  /** The annotation of a job from {@code kubectl create job --from}. */
  public static final String BY_HAND = "cronjob.kubernetes.io/instantiate";

  /**
   * When and how it runs.
   *
   * @param concurrency {@code Allow}, {@code Forbid} or {@code Replace}
   * @param startingDeadlineNanos how late a run may start
   */
  public record Spec(
      Schedule schedule,
      Job.Spec job,
      String concurrency,
      boolean isSuspended,
      OptionalLong startingDeadlineNanos,
      int successfulLimit,
      int failedLimit) {
    static Spec read(Fields spec) {
      spec.required().at("timeZone").choice("Etc/UTC", "UTC");
      spec.at("jobTemplate", "metadata", "labels").texts();
      return new Spec(
          spec.at("schedule").required().parsed(Schedule::new),
          Job.Spec.read(spec.at("jobTemplate", "spec")),
          spec.at("concurrencyPolicy").choice("Allow", "Forbid", "Replace"),
          spec.at("suspend").flag(),
          spec.at("startingDeadlineSeconds").optionalNanos(),
          spec.at("successfulJobsHistoryLimit").count(0, 100),
          spec.at("failedJobsHistoryLimit").count(0, 100));
    }
  }

  public record Status(OptionalLong lastScheduleNanos, OptionalLong lastSuccessNanos) {}

  CronJob(Manifest manifest) {
    super(
        manifest,
        fields -> Spec.read(fields.at("spec")),
        new Status(OptionalLong.empty(), OptionalLong.empty()));
  }

  /** Its jobs that have not finished, except those that were started by hand. */
  public List<Job> activeJobs() {
    return dependents(Job.class).stream()
        .filter(job -> !job.isFinished() && !job.annotations().containsKey(BY_HAND))
        .toList();
  }

  /** The manifest of one run. */
  public Manifest job(String name, Map<String, String> annotations) {
    Fields template = manifest().fields().at("spec", "jobTemplate");
    return Manifest.of(
        key().sibling(ObjectKind.JOB, name),
        template.at("metadata", "labels").texts(),
        annotations,
        template.at("spec").map());
  }

  @Override
  public Template template() {
    return spec().job().template();
  }
}

package dev.skew.system.kubernetes.api;

import java.util.OptionalLong;

/** A job. */
public final class Job extends ObjectWithStatus<Job.Spec, Job.Status> implements Templated {
  public static final String COMPLETE = "Complete";
  public static final String FAILED = "Failed";
  public static final String SUSPENDED = "Suspended";

  /**
   * The work to do, and when to give up.
   *
   * @param deadlineNanos the longest time from its start
   * @param ttlNanos how long it is kept after it has finished
   */
  public record Spec(
      Template template,
      int parallelism,
      int completions,
      int backoffLimit,
      OptionalLong deadlineNanos,
      OptionalLong ttlNanos,
      boolean isSuspended) {
    static Spec read(Fields spec) {
      spec.required().at("completionMode").choice("NonIndexed");
      return new Spec(
          Template.read(spec.at("template"), PodRestartPolicy.NEVER, PodRestartPolicy.ON_FAILURE),
          spec.at("parallelism").count(0, Scalable.MAX_REPLICAS),
          spec.at("completions").count(0, Scalable.MAX_REPLICAS),
          spec.at("backoffLimit").count(0, Integer.MAX_VALUE),
          spec.at("activeDeadlineSeconds").optionalNanos(),
          spec.at("ttlSecondsAfterFinished").optionalNanos(),
          spec.at("suspend").flag());
    }
  }

  /**
   * The progress of its pods.
   *
   * @param completionNanos present only if it has succeeded
   */
  public record Status(
      int active,
      int ready,
      int succeeded,
      int failed,
      OptionalLong startNanos,
      OptionalLong completionNanos) {}

  Job(Manifest manifest) {
    super(
        manifest,
        fields -> Spec.read(fields.at("spec")),
        new Status(0, 0, 0, 0, OptionalLong.empty(), OptionalLong.empty()));
  }

  public boolean isFinished() {
    return is(COMPLETE) || is(FAILED);
  }

  @Override
  public Template template() {
    return spec().template();
  }
}

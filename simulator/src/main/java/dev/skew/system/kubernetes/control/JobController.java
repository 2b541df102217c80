package dev.skew.system.kubernetes.control;

import dev.skew.kernel.SimTime;
import dev.skew.system.kubernetes.api.ApiServer;
import dev.skew.system.kubernetes.api.Job;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/** Runs the pods of jobs until enough have succeeded or too many have failed. */
final class JobController implements Controller {
  private static final String SOURCE = "job-controller";
  private static final long FIRST_DELAY_NANOS = 10 * SimTime.SECOND;
  private static final long MAX_DELAY_NANOS = 10 * SimTime.MINUTE;

  private final ApiServer api;
  private final ObjectStore store;
  private final PodCreator creator;
  private final Map<Job, Tally> tallies = new LinkedHashMap<>();

  /** The results of a job's pods, which outlast them. */
  private static final class Tally {
    final Set<Pod> counted = new HashSet<>(); // never iterated
    int succeeded;
    int failed;
    long delayNanos;
    long retryNanos = Long.MIN_VALUE;
  }

  JobController(ApiServer api) {
    this.api = api;
    this.store = api.store();
    this.creator = new PodCreator(api, SOURCE);
  }

  @Override
  public void sync() {
    tallies.keySet().removeIf(job -> !job.exists() || job.isFinished());
    for (Job job : store.all(Job.class)) {
      if (!job.isFinished()) {
        run(job, tallies.computeIfAbsent(job, absent -> new Tally()));
      } else if (job.spec().ttlNanos().stream()
          .anyMatch(ttl -> store.hasPassed(finishedNanos(job) + ttl))) {
        api.delete(job);
      }
    }
  }

  private static long finishedNanos(Job job) {
    return job.condition(Job.COMPLETE)
        .or(() -> job.condition(Job.FAILED))
        .orElseThrow()
        .transitionNanos();
  }

  private void run(Job job, Tally tally) {
    Job.Spec spec = job.spec();
    count(job, tally);
    OptionalLong start =
        spec.isSuspended()
            ? OptionalLong.empty()
            : OptionalLong.of(job.status().startNanos().orElse(store.nowNanos()));
    OptionalLong completion = OptionalLong.empty();
    if (tally.failed > spec.backoffLimit() || hasRestartedTooOften(job)) {
      fail(job, tally, "BackoffLimitExceeded", "Job has reached the specified backoff limit");
    } else if (start.isPresent()
        && spec.deadlineNanos().stream()
            .anyMatch(limit -> store.hasPassed(start.getAsLong() + limit))) {
      fail(job, tally, "DeadlineExceeded", "Job was active longer than specified deadline");
    } else if (tally.succeeded >= spec.completions() && active(job).isEmpty()) {
      completion = OptionalLong.of(store.nowNanos());
      job.setCondition(
          Job.COMPLETE, true, "CompletionsReached", "Reached expected number of succeeded pods");
      store.events().normal(job, SOURCE, "Completed", "Job completed");
    } else {
      updateSuspension(job);
      resize(
          job,
          tally,
          spec.isSuspended()
              ? 0
              : Math.max(0, Math.min(spec.parallelism(), spec.completions() - tally.succeeded)));
    }
    List<Pod> active = active(job);
    job.setStatus(
        new Job.Status(
            active.size(),
            (int) active.stream().filter(Pod::isReady).count(),
            tally.succeeded,
            tally.failed,
            start,
            completion));
  }

  private static List<Pod> active(Job job) {
    return ReplicaSetController.active(job.dependents(Pod.class));
  }

  /** A pod that is being deleted has failed. */
  private void count(Job job, Tally tally) {
    for (Pod pod : job.dependents(Pod.class)) {
      if (!pod.isActive() && tally.counted.add(pod)) {
        if (pod.status().phase() == Pod.Phase.SUCCEEDED) {
          tally.succeeded++;
          tally.delayNanos = 0;
        } else {
          tally.failed++;
          tally.delayNanos =
              Math.min(MAX_DELAY_NANOS, Math.max(FIRST_DELAY_NANOS, 2 * tally.delayNanos));
        }
        tally.retryNanos = store.nowNanos() + tally.delayNanos;
      }
    }
  }

  private static boolean hasRestartedTooOften(Job job) {
    return active(job).stream().mapToInt(Pod::restarts).sum()
        >= Math.max(1, job.spec().backoffLimit());
  }

  private void fail(Job job, Tally tally, String reason, String message) {
    tally.failed += active(job).size();
    resize(job, tally, 0);
    job.setCondition(Job.FAILED, true, reason, message);
    store.events().warning(job, SOURCE, reason, message);
  }

  private void updateSuspension(Job job) {
    boolean isSuspended = job.spec().isSuspended();
    if (isSuspended != job.is(Job.SUSPENDED)) {
      String word = isSuspended ? "Suspended" : "Resumed";
      String message = "Job " + word.toLowerCase(Locale.ROOT);
      job.setCondition(Job.SUSPENDED, isSuspended, "Job" + word, message);
      store.events().normal(job, SOURCE, word, message);
    }
  }

  private void resize(Job job, Tally tally, int wanted) {
    List<Pod> active = active(job);
    for (Pod pod : active.subList(Math.min(wanted, active.size()), active.size())) {
      tally.counted.add(pod);
      api.delete(pod);
      store.events().normal(job, SOURCE, "SuccessfulDelete", "Deleted pod: " + pod.name());
    }
    if (active.size() < wanted && store.hasPassed(tally.retryNanos) && creator.isDue(job)) {
      Map<String, String> labels =
          Map.of(
              "job-name",
              job.name(),
              "batch.kubernetes.io/job-name",
              job.name(),
              "batch.kubernetes.io/controller-uid",
              job.uid());
      creator.create(job, job.template(), labels, wanted - active.size());
    }
  }
}

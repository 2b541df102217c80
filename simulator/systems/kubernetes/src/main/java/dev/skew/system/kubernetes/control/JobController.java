package dev.skew.system.kubernetes.control;

import dev.skew.kernel.SimTime;
import dev.skew.system.kubernetes.api.ApiServer;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.Job;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;

/** Runs the pods of jobs until enough have succeeded or too many have failed. */
final class JobController implements Controller {
  private static final String SOURCE = "job-controller";

  /** The conditions of a job whose result is certain, while its last pods may still run. */
  private static final String WILL_FAIL = "FailureTarget";

  private static final String WILL_COMPLETE = "SuccessCriteriaMet";

  private static final long FIRST_DELAY_NANOS = 10 * SimTime.SECOND;
  private static final long MAX_DELAY_NANOS = 10 * SimTime.MINUTE;

  private final ApiServer api;
  private final ObjectStore store;
  private final PodCreator creator;
  private final Map<Job, Tally> tallies = new LinkedHashMap<>();

  /** The results of a job's pods, which outlast them. */
  private static final class Tally {
    List<Pod> uncounted = List.of();
    int succeeded;
    int failed;
    long delayNanos;
    long retryNanos = Long.MIN_VALUE;
  }

  JobController(ApiServer api) {
    this.api = api;
    this.store = api.store();
    this.creator = new PodCreator(api, SOURCE, SimTime.MINUTE);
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
    count(tally);
    OptionalLong start =
        job.spec().isSuspended()
            ? OptionalLong.empty()
            : OptionalLong.of(job.status().startNanos().orElse(store.nowNanos()));
    if (!isDecided(job)) {
      decide(job, tally, start);
    }
    if (isDecided(job)) {
      finish(job, tally);
    } else {
      resize(job, tally);
      updateSuspension(job);
    }
    OptionalLong completion =
        job.is(Job.COMPLETE) ? OptionalLong.of(store.nowNanos()) : OptionalLong.empty();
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

  /** A pod that is being deleted, or has disappeared, has failed. */
  private void count(Tally tally) {
    List<Pod> running = new ArrayList<>();
    for (Pod pod : tally.uncounted) {
      if (pod.exists() && pod.isActive()) {
        running.add(pod);
      } else {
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
    tally.uncounted = running;
  }

  private static boolean isDecided(Job job) {
    return job.is(WILL_FAIL) || job.is(WILL_COMPLETE);
  }

  private void decide(Job job, Tally tally, OptionalLong start) {
    Job.Spec spec = job.spec();
    int restarts = active(job).stream().mapToInt(Pod::restarts).sum();
    if (tally.failed > spec.backoffLimit() || restarts >= Math.max(1, spec.backoffLimit())) {
      job.setCondition(
          WILL_FAIL, true, "BackoffLimitExceeded", "Job has reached the specified backoff limit");
    } else if (start.isPresent()
        && spec.deadlineNanos().stream()
            .anyMatch(limit -> store.hasPassed(start.getAsLong() + limit))) {
      job.setCondition(
          WILL_FAIL, true, "DeadlineExceeded", "Job was active longer than specified deadline");
    } else if (tally.succeeded >= spec.completions() && active(job).isEmpty()) {
      job.setCondition(
          WILL_COMPLETE, true, "CompletionsReached", "Reached expected number of succeeded pods");
    }
  }

  /** A job is not finished until all its pods have ended, which on a lost node they do not. */
  private void finish(Job job, Tally tally) {
    active(job).forEach(pod -> delete(job, pod));
    count(tally);
    if (job.dependents(Pod.class).stream().allMatch(Pod::hasEnded)) {
      boolean hasFailed = job.is(WILL_FAIL);
      Condition result = job.condition(hasFailed ? WILL_FAIL : WILL_COMPLETE).orElseThrow();
      job.setCondition(
          hasFailed ? Job.FAILED : Job.COMPLETE, true, result.reason(), result.message());
      if (hasFailed) {
        store.events().warning(job, SOURCE, result.reason(), result.message());
      } else {
        store.events().normal(job, SOURCE, "Completed", "Job completed");
      }
    }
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

  /** A pod that it removes here has not failed. */
  private void resize(Job job, Tally tally) {
    Job.Spec spec = job.spec();
    int left = Math.max(0, spec.completions() - tally.succeeded);
    int wanted = spec.isSuspended() ? 0 : Math.min(spec.parallelism(), left);
    List<Pod> active = active(job);
    if (active.size() >= wanted) {
      creator.forget(job);
      active.subList(wanted, active.size()).forEach(pod -> delete(job, pod));
    } else if (store.hasPassed(tally.retryNanos) && creator.isDue(job)) {
      Map<String, String> labels =
          Map.of(
              "job-name", job.name(),
              "batch.kubernetes.io/job-name", job.name(),
              "controller-uid", job.uid(),
              "batch.kubernetes.io/controller-uid", job.uid());
      creator.create(job, job.template(), labels, wanted - active.size());
    }
    tally.uncounted = active(job);
  }

  private void delete(Job job, Pod pod) {
    api.delete(pod);
    store.events().normal(job, SOURCE, "SuccessfulDelete", "Deleted pod: " + pod.name());
  }
}

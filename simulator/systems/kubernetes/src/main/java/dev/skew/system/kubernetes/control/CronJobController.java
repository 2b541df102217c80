package dev.skew.system.kubernetes.control;

import dev.skew.system.kubernetes.api.ApiException;
import dev.skew.system.kubernetes.api.ApiServer;
import dev.skew.system.kubernetes.api.CronJob;
import dev.skew.system.kubernetes.api.Job;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Schedule;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** Creates the jobs of cron jobs, and removes the old ones. */
final class CronJobController implements Controller {
  private static final String SOURCE = "cronjob-controller";

  private final ApiServer api;
  private final ObjectStore store;

  /** The jobs that it has created and not yet seen finish. */
  private final List<Job> running = new ArrayList<>();

  /** The last run of each cron job that had to wait for an earlier one. */
  private final Map<CronJob, Long> delayedNanos = new LinkedHashMap<>();

  CronJobController(ApiServer api) {
    this.api = api;
    this.store = api.store();
  }

  @Override
  public void sync() {
    running.stream().filter(Job::isFinished).forEach(this::reportFinished);
    running.removeIf(job -> job.isFinished() || !job.exists());
    delayedNanos.keySet().removeIf(cron -> !cron.exists());
    for (CronJob cron : store.all(CronJob.class)) {
      OptionalLong lastSuccess =
          LongStream.concat(
                  cron.status().lastSuccessNanos().stream(),
                  cron.dependents(Job.class).stream()
                      .flatMapToLong(job -> job.status().completionNanos().stream()))
              .max();
      prune(cron, Job.COMPLETE, cron.spec().successfulLimit());
      prune(cron, Job.FAILED, cron.spec().failedLimit());
      OptionalLong started = cron.spec().isSuspended() ? OptionalLong.empty() : startIfDue(cron);
      cron.setStatus(
          new CronJob.Status(
              started.isPresent() ? started : cron.status().lastScheduleNanos(), lastSuccess));
    }
  }

  private void reportFinished(Job job) {
    String message =
        "Saw completed job: %s, condition: %s"
            .formatted(job.name(), job.is(Job.COMPLETE) ? Job.COMPLETE : Job.FAILED);
    store.events().normal(job.workload(), SOURCE, "SawCompletedJob", message);
  }

  /** Of several missed times, only the latest gets a job. Returns that time. */
  private OptionalLong startIfDue(CronJob cron) {
    Schedule schedule = cron.spec().schedule();
    long nowSeconds = store.secondsAt(store.nowNanos());
    store.wakeAt(store.nanosAt(schedule.after(nowSeconds)));
    long dueSeconds = schedule.notAfter(nowSeconds);
    long dueNanos = store.nanosAt(dueSeconds);
    if (dueNanos <= cron.status().lastScheduleNanos().orElse(cron.createdNanos())
        || store.nowNanos() - dueNanos
            > cron.spec().startingDeadlineNanos().orElse(Long.MAX_VALUE)) {
      return OptionalLong.empty();
    }
    if (cron.spec().concurrency().equals("Forbid") && !cron.activeJobs().isEmpty()) {
      if (!Objects.equals(delayedNanos.put(cron, dueNanos), dueNanos)) {
        String message =
            "Not starting job because prior execution is running and concurrency policy is Forbid";
        store.events().normal(cron, SOURCE, "JobAlreadyActive", message);
      }
      return OptionalLong.empty();
    }
    if (cron.spec().concurrency().equals("Replace")) {
      cron.activeJobs().forEach(job -> delete(cron, job));
    }
    String name = cron.name() + "-" + dueSeconds / 60;
    try {
      running.add((Job) api.create(cron.job(name, Map.of()), cron));
      store.events().normal(cron, SOURCE, "SuccessfulCreate", "Created job " + name);
    } catch (ApiException e) {
      store.events().warning(cron, SOURCE, "FailedCreate", "Error creating job: " + e.getMessage());
    }
    return OptionalLong.of(dueNanos);
  }

  private void prune(CronJob cron, String result, int limit) {
    List<Job> jobs = cron.dependents(Job.class).stream().filter(job -> job.is(result)).toList();
    jobs.subList(0, Math.max(0, jobs.size() - limit)).forEach(job -> delete(cron, job));
  }

  private void delete(CronJob cron, Job job) {
    api.delete(job);
    store.events().normal(cron, SOURCE, "SuccessfulDelete", "Deleted job " + job.name());
  }
}

package dev.skew.system.kubernetes.control;

import static dev.skew.system.kubernetes.control.TestCluster.reason;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.CronJob;
import dev.skew.system.kubernetes.api.Job;
import dev.skew.system.kubernetes.api.Pod;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JobControllerTest {

  private final TestCluster cluster = new TestCluster();

  private static String template(String restartPolicy) {
    return "template: { spec: { restartPolicy: %s, containers: [%s] } }"
        .formatted(restartPolicy, TestCluster.CONTAINER);
  }

  private Job job(String restartPolicy, String spec) {
    return (Job)
        cluster.apply(
            "{ kind: Job, metadata: { name: task }, spec: { %s, %s } }"
                .formatted(template(restartPolicy), spec));
  }

  private CronJob cronJob(String spec) {
    return (CronJob)
        cluster.apply(
            "{ kind: CronJob, metadata: { name: task }, spec: { schedule: '* * * * *', jobTemplate: { spec: { %s } }, %s } }"
                .formatted(template("Never"), spec));
  }

  private void end(Pod.Phase phase) {
    cluster.activePods().forEach(pod -> cluster.set(pod, phase, 0));
  }

  private List<String> jobNames() {
    return cluster.store.all(Job.class).stream().map(Job::name).toList();
  }

  @Test
  void noMorePodsRunThanTheParallelismAndTheRemainingCompletions() {
    Job job = job("Never", "completions: 3, parallelism: 2");
    assertThat(cluster.activePods()).hasSize(2);

    end(Pod.Phase.SUCCEEDED);
    assertThat(cluster.activePods()).hasSize(1);

    end(Pod.Phase.SUCCEEDED);
    assertThat(job.is(Job.COMPLETE)).isTrue();
  }

  @Test
  void failedPodsAreReplacedWithADoublingDelayUpToTheBackoffLimit() {
    Job job = job("Never", "backoffLimit: 3");

    for (int delay : List.of(10, 20, 40)) {
      end(Pod.Phase.FAILED);
      cluster.sleep(delay - 1);
      assertThat(cluster.activePods()).isEmpty();
      cluster.sleep(1);
      assertThat(cluster.activePods()).hasSize(1);
    }
    end(Pod.Phase.FAILED);

    assertThat(reason(job, Job.FAILED)).isEqualTo("BackoffLimitExceeded");
    assertThat(job.status().failed()).isEqualTo(4);
  }

  @Test
  void restartsCountTowardTheBackoffLimit() {
    Job job = job("OnFailure", "backoffLimit: 2");

    cluster.set(cluster.pods().get(0), Pod.Phase.RUNNING, 1);
    assertThat(cluster.activePods()).hasSize(1);
    cluster.set(cluster.pods().get(0), Pod.Phase.RUNNING, 2);
    cluster.step();
    assertThat(reason(job, Job.FAILED)).isEqualTo("BackoffLimitExceeded");
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 30})
  void aDeletedPodHasFailed(long graceSeconds) {
    Job job = job("Never", "");

    cluster.api.delete(cluster.pods().get(0), graceSeconds * SimTime.SECOND);
    cluster.sleep(1);

    assertThat(job.status().failed()).isEqualTo(1);
  }

  @Test
  void aJobPastItsDeadlineFailsOnceItsPodsAreGone() {
    Job job = job("Never", "activeDeadlineSeconds: 10");

    cluster.sleep(10);
    assertThat(reason(job, "FailureTarget")).isEqualTo("DeadlineExceeded");
    assertThat(job.isFinished()).isFalse();

    cluster.step();
    assertThat(reason(job, Job.FAILED)).isEqualTo("DeadlineExceeded");
    assertThat(job.status().failed()).isEqualTo(1);
  }

  @Test
  void suspensionRemovesPodsWithoutFailureAndResetsTheDeadline() {
    Job job = job("Never", "activeDeadlineSeconds: 10");
    cluster.sleep(8);

    cluster.patch(job, "spec: { suspend: true }");
    cluster.step();
    assertThat(cluster.pods()).isEmpty();

    cluster.patch(job, "spec: { suspend: false }");
    cluster.sleep(8);
    assertThat(List.of(job.status().active(), job.status().failed())).containsExactly(1, 0);
  }

  @Test
  void aJobRetriesARefusedPodWithinAMinute() {
    ApiObject<?> quota =
        cluster.apply(
            "{ kind: ResourceQuota, metadata: { name: team }, spec: { hard: { pods: 0 } } }");
    job("Never", "");
    cluster.sleep(300);

    cluster.delete(quota);
    cluster.sleep(60);

    assertThat(cluster.pods()).hasSize(1);
  }

  @Test
  void aFinishedJobIsDeletedAfterItsTimeToLive() {
    Job job = job("Never", "ttlSecondsAfterFinished: 20");
    end(Pod.Phase.SUCCEEDED);

    cluster.sleep(19);
    assertThat(job.exists()).isTrue();
    cluster.sleep(1);
    assertThat(job.exists()).isFalse();
    assertThat(cluster.pods()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"Allow, task-1 task-2", "Forbid, task-1", "Replace, task-2"})
  void theConcurrencyPolicyDecidesAboutAnUnfinishedRun(String policy, String names) {
    cronJob("concurrencyPolicy: " + policy);

    cluster.sleep(120);

    assertThat(jobNames()).containsExactly(names.split(" "));
  }

  @Test
  void aJobThatWasStartedByHandDoesNotBlockTheSchedule() {
    CronJob cron = cronJob("concurrencyPolicy: Forbid");
    cluster.api.create(cron.job("manual", Map.of(CronJob.BY_HAND, "manual")), cron);

    cluster.sleep(60);

    assertThat(jobNames()).containsExactly("manual", "task-1");
  }

  @ParameterizedTest
  @CsvSource({"30, 1", "29, 0"})
  void theLastMissedRunStartsLateWithinItsDeadline(int deadline, int jobs) {
    CronJob cron = cronJob("suspend: true, startingDeadlineSeconds: " + deadline);
    cluster.sleep(210);

    cluster.patch(cron, "spec: { suspend: false }");

    assertThat(jobNames()).hasSize(jobs).isSubsetOf("task-3");
  }

  @Test
  void onlyTheLatestFinishedJobsAreKept() {
    CronJob cron = cronJob("successfulJobsHistoryLimit: 2");

    for (int run = 0; run < 3; run++) {
      cluster.sleep(60);
      end(Pod.Phase.SUCCEEDED);
    }

    assertThat(jobNames()).containsExactly("task-2", "task-3");
    assertThat(cron.status().lastSuccessNanos()).hasValue(3 * SimTime.MINUTE);
    assertThat(cluster.messages("SawCompletedJob")).hasSize(3);
  }
}

package dev.skew.system.kubernetes.control;

import dev.skew.kernel.SimTime;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.Deployment;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.ReplicaSet;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Derives the status and the conditions of a deployment from its replica sets. */
record DeploymentProgress(ObjectStore store, Deployment deployment) {
  private static final String FINISHED = "NewReplicaSetAvailable";
  private static final String PAUSED = "DeploymentPaused";

  void update() {
    Optional<ReplicaSet> newest = deployment.newReplicaSet();
    Deployment.Status before = deployment.status();
    int available = sum(each -> each.status().available());
    deployment.setStatus(
        new Deployment.Status(
            sum(each -> each.status().replicas()),
            newest.map(each -> each.status().replicas()).orElse(0),
            sum(each -> each.status().ready()),
            available,
            Math.max(0, sum(ReplicaSet::replicas) - available)));
    if (available >= deployment.replicas() - deployment.maxUnavailable()) {
      deployment.setCondition(
          Deployment.AVAILABLE,
          true,
          "MinimumReplicasAvailable",
          "Deployment has minimum availability.");
    } else {
      deployment.setCondition(
          Deployment.AVAILABLE,
          false,
          "MinimumReplicasUnavailable",
          "Deployment does not have minimum availability.");
    }
    updateProgress(
        before,
        newest
            .map(each -> "ReplicaSet \"" + each.name() + "\"")
            .orElse("Deployment \"" + deployment.name() + "\""));
    Stream.concat(newest.stream(), deployment.replicaSets().stream())
        .flatMap(each -> each.condition(ReplicaSet.FAILURE).stream())
        .findFirst()
        .ifPresentOrElse(
            failure ->
                deployment.setCondition(failure.type(), true, failure.reason(), failure.message()),
            () -> deployment.removeCondition(ReplicaSet.FAILURE));
  }

  private int sum(ToIntFunction<ReplicaSet> count) {
    return deployment.replicaSets().stream().mapToInt(count).sum();
  }

  /** After a rollout has finished, pods that fail do not count as a lack of progress. */
  private void updateProgress(Deployment.Status before, String subject) {
    Condition last = deployment.condition(Deployment.PROGRESSING).orElse(null);
    String reason = last == null ? "" : last.reason();
    Deployment.Status now = deployment.status();
    if (deployment.spec().isPaused()) {
      if (!reason.equals(Deployment.TIMED_OUT)) {
        deployment.setCondition(
            Deployment.PROGRESSING, Condition.Status.UNKNOWN, PAUSED, "Deployment is paused");
      }
    } else if (reason.equals(PAUSED)) {
      deployment.setCondition(
          Deployment.PROGRESSING,
          Condition.Status.UNKNOWN,
          "DeploymentResumed",
          "Deployment is resumed");
    } else if (deployment.isComplete()) {
      deployment.setCondition(
          Deployment.PROGRESSING, true, FINISHED, subject + " has successfully progressed.");
    } else if (!reason.equals(FINISHED) || now.replicas() != now.updated()) {
      if (hasProgressed(before, now)) {
        deployment.renewCondition(
            Deployment.PROGRESSING,
            Condition.Status.TRUE,
            "ReplicaSetUpdated",
            subject + " is progressing.");
      } else if (last != null
          && !reason.equals(FINISHED)
          && last.status() != Condition.Status.FALSE
          && store.hasPassed(
              last.updatedNanos() + deployment.spec().deadlineNanos() + SimTime.SECOND)) {
        deployment.setCondition(
            Deployment.PROGRESSING,
            false,
            Deployment.TIMED_OUT,
            subject + " has timed out progressing.");
      }
    }
  }

  private static boolean hasProgressed(Deployment.Status before, Deployment.Status now) {
    return now.updated() > before.updated()
        || now.replicas() - now.updated() < before.replicas() - before.updated()
        || now.ready() > before.ready()
        || now.available() > before.available();
  }
}

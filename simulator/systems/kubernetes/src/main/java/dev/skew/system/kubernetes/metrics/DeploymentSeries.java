package dev.skew.system.kubernetes.metrics;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.Deployment;
import dev.skew.system.kubernetes.api.ReplicaSet;
import java.util.List;
import java.util.Map;

/** The series of kube-state-metrics for deployments and replica sets. */
final class DeploymentSeries {
  static final Metric DESIRED =
      Metric.gauge("kube_deployment_spec_replicas", "Number of desired pods.");
  static final Metric REPLICAS = Metric.gauge("kube_deployment_status_replicas", "Number of pods.");
  static final Metric READY =
      Metric.gauge("kube_deployment_status_replicas_ready", "Number of ready pods.");
  static final Metric AVAILABLE =
      Metric.gauge("kube_deployment_status_replicas_available", "Number of available pods.");
  static final Metric UNAVAILABLE =
      Metric.gauge("kube_deployment_status_replicas_unavailable", "Number of unavailable pods.");
  static final Metric UPDATED =
      Metric.gauge(
          "kube_deployment_status_replicas_updated", "Number of pods of the newest revision.");
  static final Metric CONDITION =
      Metric.gauge(
          "kube_deployment_status_condition",
          "The conditions of the deployment; 1 for the current status.");
  static final Metric REPLICA_SET =
      Metric.gauge("kube_replicaset_owner", "The deployment that owns the replica set.");
  static final Metric CREATED =
      Metric.startTime(
          "kube_deployment_created", "Creation time of the deployment in seconds since the epoch.");
  static final Metric GENERATION =
      Metric.gauge(
          "kube_deployment_metadata_generation", "Grows with each change of the specification.");
  static final Metric PAUSED =
      Metric.gauge("kube_deployment_spec_paused", "Whether rollouts are paused.");
  static final Metric MAX_UNAVAILABLE =
      Metric.gauge(
          "kube_deployment_spec_strategy_rollingupdate_max_unavailable",
          "Number of pods that can be unavailable in a rollout.");
  static final Metric MAX_SURGE =
      Metric.gauge(
          "kube_deployment_spec_strategy_rollingupdate_max_surge",
          "Number of extra pods in a rollout.");
  static final Metric SET_CREATED =
      Metric.startTime(
          "kube_replicaset_created",
          "Creation time of the replica set in seconds since the epoch.");
  static final Metric SET_DESIRED =
      Metric.gauge("kube_replicaset_spec_replicas", "Number of desired pods.");
  static final Metric SET_REPLICAS =
      Metric.gauge("kube_replicaset_status_replicas", "Number of pods.");
  static final Metric SET_READY =
      Metric.gauge("kube_replicaset_status_ready_replicas", "Number of ready pods.");

  /** kube-state-metrics reports any other reason as unknown. */
  private static final Map<String, List<String>> REASONS =
      Map.of(
          Deployment.AVAILABLE,
          List.of("MinimumReplicasAvailable", "MinimumReplicasUnavailable"),
          Deployment.PROGRESSING,
          List.of(
              "NewReplicaSetCreated",
              "FoundNewReplicaSet",
              "ReplicaSetUpdated",
              "NewReplicaSetAvailable",
              "DeploymentPaused",
              "DeploymentResumed",
              Deployment.TIMED_OUT));

  private DeploymentSeries() {}

  static void write(Deployment deployment, ObjectPage page) {
    Labels own = ObjectPage.identity(deployment);
    Deployment.Status status = deployment.status();
    page.time(CREATED, own, deployment.createdNanos());
    page.count(GENERATION, own, deployment.generation());
    page.count(DESIRED, own, deployment.replicas());
    page.flag(PAUSED, own, deployment.spec().isPaused());
    deployment
        .spec()
        .rollingUpdate()
        .ifPresent(
            limits -> {
              page.count(
                  MAX_UNAVAILABLE, own, limits.maxUnavailable().roundedDown(deployment.replicas()));
              page.count(MAX_SURGE, own, limits.maxSurge().roundedUp(deployment.replicas()));
            });
    page.count(REPLICAS, own, status.replicas());
    page.count(READY, own, status.ready());
    page.count(AVAILABLE, own, status.available());
    page.count(UNAVAILABLE, own, status.unavailable());
    page.count(UPDATED, own, status.updated());
    deployment
        .conditions()
        .forEach(each -> writeCondition(own, each.type(), each.reason(), each.status(), page));
  }

  private static void writeCondition(
      Labels own, String type, String reason, Condition.Status status, ObjectPage page) {
    String shown = REASONS.getOrDefault(type, List.of()).contains(reason) ? reason : "unknown";
    page.status(CONDITION, own.with("condition", type).with("reason", shown), "status", status);
  }

  static void anticipate(Deployment deployment, ObjectPage page) {
    for (String type : List.of(Deployment.AVAILABLE, Deployment.PROGRESSING, ReplicaSet.FAILURE)) {
      for (String reason : REASONS.getOrDefault(type, List.of(""))) {
        writeCondition(ObjectPage.identity(deployment), type, reason, Condition.Status.TRUE, page);
      }
    }
  }

  static void write(ReplicaSet set, ObjectPage page) {
    Labels own = ObjectPage.identity(set);
    page.time(SET_CREATED, own, set.createdNanos());
    page.owner(REPLICA_SET, own, set);
    page.count(SET_DESIRED, own, set.replicas());
    page.count(SET_REPLICAS, own, set.status().replicas());
    page.count(SET_READY, own, set.status().ready());
  }
}

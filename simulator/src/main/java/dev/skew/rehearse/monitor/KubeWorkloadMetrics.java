package dev.skew.rehearse.monitor;

import dev.skew.observe.exporter.LabelsCache;
import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.rehearse.monitor.KubeNode.Status;

/** The series of kube-state-metrics for one deployment or stateful set. */
final class KubeWorkloadMetrics {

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
          "kube_deployment_status_condition", "The condition Available; 1 for the current status.");
  static final Metric REPLICA_SET =
      Metric.gauge("kube_replicaset_owner", "The deployment that owns the replica set.");

  static final Metric SET_DESIRED =
      Metric.gauge("kube_statefulset_replicas", "Number of desired pods.");
  static final Metric SET_REPLICAS =
      Metric.gauge("kube_statefulset_status_replicas", "Number of pods.");
  static final Metric SET_READY =
      Metric.gauge("kube_statefulset_status_replicas_ready", "Number of ready pods.");
  static final Metric SET_AVAILABLE =
      Metric.gauge("kube_statefulset_status_replicas_available", "Number of available pods.");
  static final Metric SET_CURRENT =
      Metric.gauge(
          "kube_statefulset_status_replicas_current", "Number of pods of the current revision.");
  static final Metric SET_UPDATED =
      Metric.gauge(
          "kube_statefulset_status_replicas_updated", "Number of pods of the update revision.");
  static final Metric CURRENT_REVISION =
      Metric.gauge(
          "kube_statefulset_status_current_revision", "The revision that all pods last shared.");
  static final Metric UPDATE_REVISION =
      Metric.gauge(
          "kube_statefulset_status_update_revision", "The revision that is being rolled out.");

  private final Labels labels;
  private final KubeCondition available;
  private final LabelsCache<String> revisions;
  private final LabelsCache<String> replicaSets;

  /** The label {@code kind} holds the name. */
  KubeWorkloadMetrics(String kind, String name) {
    Labels namespace = Labels.of("namespace", KubernetesApi.NAMESPACE);
    Labels own = namespace.with(kind, name);
    labels = own;
    available = new KubeCondition(own.with("condition", "Available"), "status");
    revisions = new LabelsCache<>(revision -> own.with("revision", revision));
    replicaSets =
        new LabelsCache<>(
            set -> KubePodMetrics.ownedBy(namespace.with("replicaset", set), "Deployment", name));
  }

  void collect(MetricWriter page, KubeWorkload workload) {
    if (workload.isDeployment()) {
      collectDeployment(page, workload);
    } else {
      collectStatefulSet(page, workload);
    }
  }

  private void collectDeployment(MetricWriter page, KubeWorkload deployment) {
    page.count(DESIRED, labels, deployment.replicas());
    page.count(REPLICAS, labels, deployment.replicas());
    page.count(READY, labels, deployment.ready());
    page.count(AVAILABLE, labels, deployment.ready());
    page.count(UNAVAILABLE, labels, deployment.replicas() - deployment.ready());
    page.count(UPDATED, labels, deployment.updated());
    available.collect(page, CONDITION, Status.of(deployment.isAvailable()));
    page.flag(REPLICA_SET, replicaSets.of(deployment.currentRevision()), true);
    if (!deployment.updateRevision().equals(deployment.currentRevision())) {
      page.flag(REPLICA_SET, replicaSets.of(deployment.updateRevision()), true);
    }
  }

  private void collectStatefulSet(MetricWriter page, KubeWorkload set) {
    page.count(SET_DESIRED, labels, set.replicas());
    page.count(SET_REPLICAS, labels, set.replicas());
    page.count(SET_READY, labels, set.ready());
    page.count(SET_AVAILABLE, labels, set.ready());
    page.count(SET_CURRENT, labels, set.current());
    page.count(SET_UPDATED, labels, set.updated());
    page.flag(CURRENT_REVISION, revisions.of(set.currentRevision()), true);
    page.flag(UPDATE_REVISION, revisions.of(set.updateRevision()), true);
  }
}

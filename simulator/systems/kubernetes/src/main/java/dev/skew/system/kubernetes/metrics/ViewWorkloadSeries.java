package dev.skew.system.kubernetes.metrics;

import dev.skew.observe.exporter.LabelsCache;
import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.monitor.KubeWorkload;
import dev.skew.rehearse.monitor.KubernetesApi;

/** The series of kube-state-metrics for one deployment or stateful set of machines. */
final class ViewWorkloadSeries {

  private final Labels labels;
  private final ViewCondition available;
  private final LabelsCache<String> revisions;
  private final LabelsCache<String> replicaSets;

  /** The label {@code kind} holds the name. */
  ViewWorkloadSeries(String kind, String name) {
    Labels namespace = Labels.of("namespace", KubernetesApi.NAMESPACE);
    Labels own = namespace.with(kind, name);
    labels = own;
    available = new ViewCondition(own.with("condition", "Available"), "status");
    revisions = new LabelsCache<>(revision -> own.with("revision", revision));
    replicaSets =
        new LabelsCache<>(
            set -> ObjectPage.ownedBy(namespace.with("replicaset", set), "Deployment", name));
  }

  void collect(MetricWriter page, KubeWorkload workload) {
    if (workload.isDeployment()) {
      collectDeployment(page, workload);
    } else {
      collectStatefulSet(page, workload);
    }
  }

  private void collectDeployment(MetricWriter page, KubeWorkload deployment) {
    page.count(DeploymentSeries.DESIRED, labels, deployment.replicas());
    page.count(DeploymentSeries.REPLICAS, labels, deployment.replicas());
    page.count(DeploymentSeries.READY, labels, deployment.ready());
    page.count(DeploymentSeries.AVAILABLE, labels, deployment.ready());
    page.count(DeploymentSeries.UNAVAILABLE, labels, deployment.replicas() - deployment.ready());
    page.count(DeploymentSeries.UPDATED, labels, deployment.updated());
    available.collect(page, DeploymentSeries.CONDITION, deployment.isAvailable());
    page.flag(DeploymentSeries.REPLICA_SET, replicaSets.of(deployment.currentRevision()), true);
    if (!deployment.updateRevision().equals(deployment.currentRevision())) {
      page.flag(DeploymentSeries.REPLICA_SET, replicaSets.of(deployment.updateRevision()), true);
    }
  }

  private void collectStatefulSet(MetricWriter page, KubeWorkload set) {
    page.count(StatefulSetSeries.SET_DESIRED, labels, set.replicas());
    page.count(StatefulSetSeries.SET_REPLICAS, labels, set.replicas());
    page.count(StatefulSetSeries.SET_READY, labels, set.ready());
    page.count(StatefulSetSeries.SET_AVAILABLE, labels, set.ready());
    page.count(StatefulSetSeries.SET_CURRENT, labels, set.current());
    page.count(StatefulSetSeries.SET_UPDATED, labels, set.updated());
    page.flag(StatefulSetSeries.CURRENT_REVISION, revisions.of(set.currentRevision()), true);
    page.flag(StatefulSetSeries.UPDATE_REVISION, revisions.of(set.updateRevision()), true);
  }
}

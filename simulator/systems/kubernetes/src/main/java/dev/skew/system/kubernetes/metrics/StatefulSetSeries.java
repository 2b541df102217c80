package dev.skew.system.kubernetes.metrics;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.system.kubernetes.api.StatefulSet;

/** The series of kube-state-metrics for stateful sets. */
final class StatefulSetSeries {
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
  static final Metric CREATED =
      Metric.startTime(
          "kube_statefulset_created",
          "Creation time of the stateful set in seconds since the epoch.");
  static final Metric GENERATION =
      Metric.gauge(
          "kube_statefulset_metadata_generation", "Grows with each change of the specification.");

  private StatefulSetSeries() {}

  static void write(StatefulSet set, ObjectPage page) {
    Labels own = ObjectPage.identity(set);
    StatefulSet.Status status = set.status();
    page.time(CREATED, own, set.createdNanos());
    page.count(GENERATION, own, set.generation());
    page.count(SET_DESIRED, own, set.replicas());
    page.count(SET_REPLICAS, own, status.replicas());
    page.count(SET_READY, own, status.ready());
    page.count(SET_AVAILABLE, own, status.available());
    page.count(SET_CURRENT, own, status.current());
    page.count(SET_UPDATED, own, status.updated());
    page.info(CURRENT_REVISION, own.with("revision", status.currentRevision()));
    page.info(UPDATE_REVISION, own.with("revision", status.updateRevision()));
  }
}

package dev.skew.system.kubernetes.metrics;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.ContainerStatus;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.QosClass;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The series of kube-state-metrics for pods. */
final class PodSeries {
  static final Metric INFO = Metric.gauge("kube_pod_info", "Information about the pod.");
  static final Metric OWNER =
      Metric.gauge("kube_pod_owner", "The replica set, stateful set or job that owns the pod.");
  static final Metric CREATED =
      Metric.startTime("kube_pod_created", "Creation time of the pod in seconds since the epoch.");
  static final Metric STARTED =
      Metric.startTime("kube_pod_start_time", "Start time of the pod in seconds since the epoch.");
  static final Metric DELETION =
      Metric.eventTime(
          "kube_pod_deletion_timestamp",
          "Deletion time of a terminating pod in seconds since the epoch.");
  static final Metric PHASE =
      Metric.gauge("kube_pod_status_phase", "The phase of the pod; 1 for the current one.");
  static final Metric READY =
      Metric.gauge(
          "kube_pod_status_ready", "The condition Ready of the pod; 1 for the current status.");
  static final Metric COMPLETION =
      Metric.eventTime(
          "kube_pod_completion_time",
          "When its last terminated container ended, in seconds since the epoch.");
  static final Metric SCHEDULED =
      Metric.gauge(
          "kube_pod_status_scheduled", "The condition PodScheduled; 1 for the current status.");
  static final Metric UNSCHEDULABLE =
      Metric.gauge("kube_pod_status_unschedulable", "Present while no node fits the pod.");
  static final Metric REASON =
      Metric.gauge("kube_pod_status_reason", "Whether the kubelet has evicted the pod.");
  static final Metric QOS =
      Metric.gauge(
          "kube_pod_status_qos_class", "The quality of service class; 1 for that of the pod.");
  static final Metric CLAIM =
      Metric.gauge(
          "kube_pod_spec_volumes_persistentvolumeclaims_info", "A claim that the pod mounts.");

  static final List<String> PHASES =
      List.of("Pending", "Succeeded", "Failed", "Unknown", "Running");

  private static final List<String> QOS_CLASSES =
      Stream.of(QosClass.values()).map(QosClass::label).toList();

  private PodSeries() {}

  private static Labels identity(Pod pod) {
    return ObjectPage.identity(pod).with("uid", pod.uid());
  }

  static void write(Pod pod, ObjectPage page) {
    Labels own = identity(pod);
    Pod.Status status = pod.status();
    page.info(INFO, info(pod, own, page.store()));
    page.owner(OWNER, own, pod);
    page.time(CREATED, own, pod.createdNanos());
    status.sandbox().ifPresent(sandbox -> page.time(STARTED, own, sandbox.startNanos()));
    page.time(DELETION, own, pod.deletionNanos());
    page.time(
        COMPLETION,
        own,
        status.containers().stream()
            .flatMapToLong(
                each ->
                    each.state() instanceof ContainerStatus.Terminated end
                        ? LongStream.of(end.finishedNanos())
                        : LongStream.empty())
            .max());
    page.oneOf(PHASE, own, "phase", PHASES, status.phase().label());
    page.oneOf(REASON, own, "reason", List.of("Evicted"), status.reason());
    page.oneOf(QOS, own, "qos_class", QOS_CLASSES, pod.spec().qosClass().label());
    pod.condition(Condition.READY)
        .ifPresent(ready -> page.status(READY, own, "condition", ready.status()));
    pod.condition(Pod.SCHEDULED)
        .ifPresent(
            scheduled -> {
              page.status(SCHEDULED, own, "condition", scheduled.status());
              if (scheduled.status() == Condition.Status.FALSE) {
                page.info(UNSCHEDULABLE, own);
              }
            });
    pod.spec()
        .volumes()
        .forEach(
            (volume, source) -> {
              if (source.kind() == ObjectKind.CLAIM) {
                page.info(
                    CLAIM, own.with("volume", volume).with("persistentvolumeclaim", source.name()));
              }
            });
    ContainerSeries.write(pod, own, page);
  }

  /** A pod has addresses once a kubelet has accepted it. */
  private static Labels info(Pod pod, Labels own, ObjectStore store) {
    Optional<Pod.Sandbox> sandbox = pod.status().sandbox();
    Optional<Node> node =
        sandbox.flatMap(each -> store.find(Node.class, ObjectKey.ofNode(pod.node())));
    return own.with("node", pod.node())
        .with("host_ip", node.map(each -> each.status().ip()).orElse(""))
        .with("pod_ip", sandbox.map(Pod.Sandbox::ip).orElse(""))
        .with("host_network", "false")
        .with("created_by_kind", pod.owner().map(each -> each.key().kind().title()).orElse(""))
        .with("created_by_name", pod.owner().map(ApiObject::name).orElse(""));
  }

  static void anticipate(Pod pod, ObjectPage page) {
    Labels own = identity(pod);
    List.of(DELETION, COMPLETION, UNSCHEDULABLE).forEach(each -> page.info(each, own));
    ContainerSeries.anticipate(pod, own, page);
  }
}

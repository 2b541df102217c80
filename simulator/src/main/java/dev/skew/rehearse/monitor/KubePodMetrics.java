package dev.skew.rehearse.monitor;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.kernel.SimTime;
import dev.skew.observe.exporter.LabelsCache;
import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.rehearse.monitor.KubeNode.Status;
import dev.skew.rehearse.monitor.KubePod.State;
import dev.skew.rehearse.monitor.KubePod.Termination;
import dev.skew.world.version.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** The series of kube-state-metrics for one pod, until it is replaced. */
final class KubePodMetrics {

  static final Metric INFO = Metric.gauge("kube_pod_info", "Information about the pod.");
  static final Metric OWNER =
      Metric.gauge("kube_pod_owner", "The replica set or stateful set that owns the pod.");
  static final Metric CREATED =
      Metric.gauge("kube_pod_created", "Creation time of the pod in seconds since the epoch.");
  static final Metric STARTED =
      Metric.gauge("kube_pod_start_time", "Start time of the pod in seconds since the epoch.");
  static final Metric DELETION =
      Metric.gauge(
          "kube_pod_deletion_timestamp",
          "Deletion time of an evicted pod in seconds since the epoch.");
  static final Metric PHASE =
      Metric.gauge("kube_pod_status_phase", "The phase of the pod; 1 for the current one.");
  static final Metric READY =
      Metric.gauge(
          "kube_pod_status_ready", "The condition Ready of the pod; 1 for the current status.");

  static final Metric CONTAINER_INFO =
      Metric.gauge("kube_pod_container_info", "The image of the container.");
  static final Metric CONTAINER_READY =
      Metric.gauge(
          "kube_pod_container_status_ready",
          "Whether the container passes its readiness probe, as last reported by the kubelet.");
  static final Metric RESTARTS =
      Metric.counter(
          "kube_pod_container_status_restarts_total", "Total number of restarts of the container.");
  static final Metric RUNNING =
      Metric.gauge("kube_pod_container_status_running", "Whether the container is running.");
  static final Metric WAITING =
      Metric.gauge("kube_pod_container_status_waiting", "Whether the container is waiting.");
  static final Metric WAITING_REASON =
      Metric.gauge("kube_pod_container_status_waiting_reason", "Why the container is waiting.");
  static final Metric TERMINATED =
      Metric.gauge("kube_pod_container_status_terminated", "Whether the container is terminated.");
  static final Metric TERMINATED_REASON =
      Metric.gauge(
          "kube_pod_container_status_terminated_reason", "Why the container is terminated.");
  static final Metric LAST_REASON =
      Metric.gauge(
          "kube_pod_container_status_last_terminated_reason", "Why the previous container ended.");
  static final Metric LAST_EXIT_CODE =
      Metric.gauge(
          "kube_pod_container_status_last_terminated_exitcode",
          "The exit code of the previous container.");

  private static final List<String> PHASES =
      List.of("Pending", "Succeeded", "Failed", "Unknown", "Running");

  private final KubePod pod;
  private final long createdNanos;
  private final Version version;
  private final Labels identity;
  private final Labels info;
  private final Labels owner;
  private final List<Labels> phases;
  private final KubeCondition ready;
  private final Labels container;
  private final Labels image;
  private final LabelsCache<String> reasons;

  KubePodMetrics(KubePod pod) {
    this.pod = pod;
    createdNanos = pod.createdNanos();
    version = pod.version();
    String name = pod.id().name();
    UUID uid = UUID.nameUUIDFromBytes((name + "@" + createdNanos).getBytes(UTF_8));
    identity = Labels.of("namespace", KubernetesApi.NAMESPACE, "pod", name, "uid", uid.toString());
    boolean isDeployment = KubernetesApi.isDeployment(pod.container());
    String kind = isDeployment ? "ReplicaSet" : "StatefulSet";
    String ownerName = isDeployment ? KubeController.revision(pod.owner(), version) : pod.owner();
    info =
        identity
            .with("node", name)
            .with("host_ip", KubeNode.address(pod.id()))
            .with("pod_ip", pod.address())
            .with("host_network", "false")
            .with("created_by_kind", kind)
            .with("created_by_name", ownerName);
    owner = ownedBy(identity, kind, ownerName);
    phases = PHASES.stream().map(phase -> identity.with("phase", phase)).toList();
    ready = new KubeCondition(identity, "condition");
    Labels own = identity.with("container", pod.container());
    container = own;
    image = own.with("image", pod.image()).with("image_spec", pod.image());
    reasons = new LabelsCache<>(reason -> own.with("reason", reason));
  }

  /** Adds the labels of an owner reference. */
  static Labels ownedBy(Labels object, String kind, String name) {
    return object
        .with("owner_kind", kind)
        .with("owner_name", name)
        .with("owner_is_controller", "true");
  }

  /** Whether its labels still describe the pod. */
  boolean isCurrent() {
    return pod.createdNanos() == createdNanos && pod.version().equals(version);
  }

  List<Labels> failureSeries() {
    List<Labels> series = new ArrayList<>();
    series.add(identity.with(Labels.NAME, DELETION.name()));
    series.add(container.with(Labels.NAME, LAST_EXIT_CODE.name()));
    for (State state : State.values()) {
      if (state.isWaiting()) {
        series.add(reasons.of(state.waitingReason()).with(Labels.NAME, WAITING_REASON.name()));
      }
    }
    for (Termination each : Termination.values()) {
      series.add(reasons.of(each.reason()).with(Labels.NAME, TERMINATED_REASON.name()));
      series.add(reasons.of(each.reason()).with(Labels.NAME, LAST_REASON.name()));
    }
    return series.stream().distinct().toList();
  }

  void collect(MetricWriter page, long startSeconds) {
    page.flag(INFO, info, true);
    page.flag(OWNER, owner, true);
    page.count(CREATED, identity, startSeconds + createdNanos / SimTime.SECOND);
    page.count(STARTED, identity, startSeconds + createdNanos / SimTime.SECOND);
    pod.deletionNanos()
        .ifPresent(nanos -> page.count(DELETION, identity, startSeconds + nanos / SimTime.SECOND));
    for (int i = 0; i < phases.size(); i++) {
      page.flag(PHASE, phases.get(i), PHASES.get(i).equals(pod.phase()));
    }
    ready.collect(page, READY, Status.of(pod.isReady()));
    collectContainer(page);
  }

  private void collectContainer(MetricWriter page) {
    State state = pod.state();
    page.flag(CONTAINER_INFO, image, true);
    page.flag(CONTAINER_READY, container, pod.isContainerReady());
    page.count(RESTARTS, container, pod.restarts());
    page.flag(RUNNING, container, state == State.RUNNING);
    page.flag(WAITING, container, state.isWaiting());
    page.flag(TERMINATED, container, state == State.TERMINATED);
    if (state.isWaiting()) {
      page.flag(WAITING_REASON, reasons.of(state.waitingReason()), true);
    }
    pod.termination()
        .ifPresent(end -> page.flag(TERMINATED_REASON, reasons.of(end.reason()), true));
    pod.lastTermination()
        .ifPresent(
            end -> {
              page.flag(LAST_REASON, reasons.of(end.reason()), true);
              page.count(LAST_EXIT_CODE, container, end.exitCode());
            });
  }
}

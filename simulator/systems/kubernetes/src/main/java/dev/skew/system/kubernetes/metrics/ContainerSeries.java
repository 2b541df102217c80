package dev.skew.system.kubernetes.metrics;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.system.kubernetes.api.Container;
import dev.skew.system.kubernetes.api.ContainerStatus;
import dev.skew.system.kubernetes.api.Pod;
import java.util.List;

/** The series of kube-state-metrics for the containers of a pod. */
final class ContainerSeries {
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
  static final Metric LAST_END =
      Metric.eventTime(
          "kube_pod_container_status_last_terminated_timestamp",
          "When the previous container ended, in seconds since the epoch.");
  static final Metric STARTED =
      Metric.startTime(
          "kube_pod_container_state_started",
          "Start time of the container in seconds since the epoch.");
  static final Metric REQUESTS =
      Metric.gauge(
          "kube_pod_container_resource_requests", "The requests of the container that are set.");
  static final Metric LIMITS =
      Metric.gauge(
          "kube_pod_container_resource_limits", "The limits of the container that are set.");

  private static final List<String> WAITING_REASONS =
      List.of(
          "ContainerCreating",
          "CrashLoopBackOff",
          "ErrImagePull",
          "ImagePullBackOff",
          "CreateContainerConfigError");
  private static final List<String> TERMINATED_REASONS =
      List.of("Completed", "Error", "OOMKilled", "Unknown");

  private ContainerSeries() {}

  /** A container has a status once a kubelet has accepted its pod. */
  static void write(Pod pod, Labels identity, ObjectPage page) {
    for (Container container : pod.spec().containers()) {
      Labels own = identity.with("container", container.name());
      Labels placed = own.with("node", pod.node());
      page.resources(REQUESTS, placed, container.requests());
      page.resources(LIMITS, placed, container.limits());
      for (ContainerStatus status : pod.status().containers()) {
        if (status.name().equals(container.name())) {
          page.info(
              CONTAINER_INFO,
              own.with("image", container.image()).with("image_spec", container.image()));
          write(status, own, page);
        }
      }
    }
  }

  private static void write(ContainerStatus status, Labels own, ObjectPage page) {
    ContainerStatus.State state = status.state();
    page.flag(CONTAINER_READY, own, status.isReady());
    page.count(RESTARTS, own, status.restarts());
    page.flag(RUNNING, own, state instanceof ContainerStatus.Running);
    page.flag(WAITING, own, state instanceof ContainerStatus.Waiting);
    page.flag(TERMINATED, own, state instanceof ContainerStatus.Terminated);
    if (state instanceof ContainerStatus.Waiting waiting) {
      page.info(WAITING_REASON, own.with("reason", waiting.reason()));
    } else if (state instanceof ContainerStatus.Running running) {
      page.time(STARTED, own, running.startedNanos());
    } else if (state instanceof ContainerStatus.Terminated end) {
      page.time(STARTED, own, end.startedNanos());
      page.info(TERMINATED_REASON, own.with("reason", end.reason()));
    }
    status
        .lastTermination()
        .ifPresent(
            end -> {
              page.info(LAST_REASON, own.with("reason", end.reason()));
              page.count(LAST_EXIT_CODE, own, end.exitCode());
              page.time(LAST_END, own, end.finishedNanos());
            });
  }

  static void anticipate(Pod pod, Labels identity, ObjectPage page) {
    for (Container container : pod.spec().containers()) {
      Labels own = identity.with("container", container.name());
      page.info(LAST_EXIT_CODE, own);
      page.info(LAST_END, own);
      page.oneOf(WAITING_REASON, own, "reason", WAITING_REASONS, "");
      page.oneOf(TERMINATED_REASON, own, "reason", TERMINATED_REASONS, "");
      page.oneOf(LAST_REASON, own, "reason", TERMINATED_REASONS, "");
    }
  }
}

package dev.skew.system.kubernetes.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.kernel.SimTime;
import dev.skew.observe.exporter.LabelsCache;
import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.monitor.KubeNode;
import dev.skew.rehearse.monitor.KubePod;
import dev.skew.rehearse.monitor.KubePod.State;
import dev.skew.rehearse.monitor.KubePod.Termination;
import dev.skew.rehearse.monitor.KubernetesApi;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** The series of kube-state-metrics for the pod of a machine, until it is replaced. */
final class ViewPodSeries {

  private final KubePod pod;
  private final long createdNanos;
  private final String imageName;
  private final Labels identity;
  private final Labels info;
  private final Labels owner;
  private final List<Labels> phases;
  private final ViewCondition ready;
  private final Labels container;
  private final Labels image;
  private final LabelsCache<String> reasons;

  ViewPodSeries(KubePod pod) {
    this.pod = pod;
    createdNanos = pod.createdNanos();
    imageName = pod.image();
    String name = pod.id().name();
    UUID uid = UUID.nameUUIDFromBytes((name + "@" + createdNanos).getBytes(UTF_8));
    identity = Labels.of("namespace", KubernetesApi.NAMESPACE, "pod", name, "uid", uid.toString());
    boolean isDeployment = pod.isOfDeployment();
    String kind = isDeployment ? "ReplicaSet" : "StatefulSet";
    String ownerName = isDeployment ? pod.revision() : pod.owner();
    info =
        identity
            .with("node", name)
            .with("host_ip", KubeNode.address(pod.id()))
            .with("pod_ip", pod.address())
            .with("host_network", "false")
            .with("created_by_kind", kind)
            .with("created_by_name", ownerName);
    owner = ObjectPage.ownedBy(identity, kind, ownerName);
    phases = PodSeries.PHASES.stream().map(phase -> identity.with("phase", phase)).toList();
    ready = new ViewCondition(identity, "condition");
    Labels own = identity.with("container", pod.container());
    container = own;
    image = own.with("image", pod.image()).with("image_spec", pod.image());
    reasons = new LabelsCache<>(reason -> own.with("reason", reason));
  }

  /** Whether its labels still describe the pod. */
  boolean isCurrent() {
    return pod.createdNanos() == createdNanos && pod.image().equals(imageName);
  }

  List<Labels> failureSeries() {
    List<Labels> series = new ArrayList<>();
    series.add(identity.with(Labels.NAME, PodSeries.DELETION.name()));
    series.add(container.with(Labels.NAME, ContainerSeries.LAST_EXIT_CODE.name()));
    for (State state : State.values()) {
      if (state.isWaiting()) {
        series.add(
            reasons
                .of(state.waitingReason())
                .with(Labels.NAME, ContainerSeries.WAITING_REASON.name()));
      }
    }
    for (Termination each : Termination.values()) {
      series.add(
          reasons.of(each.reason()).with(Labels.NAME, ContainerSeries.TERMINATED_REASON.name()));
      series.add(reasons.of(each.reason()).with(Labels.NAME, ContainerSeries.LAST_REASON.name()));
    }
    return series.stream().distinct().toList();
  }

  void collect(MetricWriter page, long startSeconds) {
    page.flag(PodSeries.INFO, info, true);
    page.flag(PodSeries.OWNER, owner, true);
    page.count(PodSeries.CREATED, identity, startSeconds + createdNanos / SimTime.SECOND);
    page.count(PodSeries.STARTED, identity, startSeconds + createdNanos / SimTime.SECOND);
    pod.deletionNanos()
        .ifPresent(
            nanos ->
                page.count(PodSeries.DELETION, identity, startSeconds + nanos / SimTime.SECOND));
    for (int i = 0; i < phases.size(); i++) {
      page.flag(PodSeries.PHASE, phases.get(i), PodSeries.PHASES.get(i).equals(pod.phase()));
    }
    ready.collect(page, PodSeries.READY, pod.isReady());
    collectContainer(page);
  }

  private void collectContainer(MetricWriter page) {
    State state = pod.state();
    page.flag(ContainerSeries.CONTAINER_INFO, image, true);
    page.flag(ContainerSeries.CONTAINER_READY, container, pod.isContainerReady());
    page.count(ContainerSeries.RESTARTS, container, pod.restarts());
    page.flag(ContainerSeries.RUNNING, container, state == State.RUNNING);
    page.flag(ContainerSeries.WAITING, container, state.isWaiting());
    page.flag(ContainerSeries.TERMINATED, container, state == State.TERMINATED);
    if (state.isWaiting()) {
      page.flag(ContainerSeries.WAITING_REASON, reasons.of(state.waitingReason()), true);
    }
    pod.termination()
        .ifPresent(
            end -> page.flag(ContainerSeries.TERMINATED_REASON, reasons.of(end.reason()), true));
    pod.lastTermination()
        .ifPresent(
            end -> {
              page.flag(ContainerSeries.LAST_REASON, reasons.of(end.reason()), true);
              page.count(ContainerSeries.LAST_EXIT_CODE, container, end.exitCode());
            });
  }
}
